/** Keeps the language of this device and of the person's account the same. */
import { useEffect, useRef } from "react";
import { isLanguage } from "../../../../src/shared/languages.ts";
import { command } from "../../client/client.ts";
import { rememberLanguages, showLanguage } from "../../client/language.ts";
import { pickedLanguageKey } from "../../shared/gate/language-picker.tsx";
import type { Me } from "./me.ts";

export function useLanguage({ language: own, school: { language: school } }: Me): void {
  const hasOpened = useRef(false);
  useEffect(() => {
    const picked = sessionStorage.getItem(pickedLanguageKey);
    if (isLanguage(picked) && picked !== own)
      // If this fails, the next page tries again.
      command("identity.setLanguage", { language: picked }).then(
        () => sessionStorage.removeItem(pickedLanguageKey),
        () => {},
      );
    else {
      sessionStorage.removeItem(pickedLanguageKey);
      // A change by an admin or on another device must not reload a page on which someone is working.
      (hasOpened.current ? rememberLanguages : showLanguage)({ own, school });
    }
    hasOpened.current = true;
  }, [own, school]);
}
