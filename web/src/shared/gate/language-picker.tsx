/** Lets people choose a language before they sign in. The browser's own select keeps the sign-in page small. */
import { isLanguage } from "../../../../src/shared/languages.ts";
import { language, showLanguage } from "../../client/language.ts";
import { languageOptions } from "../../ui/language-names.ts";
import { text } from "../../ui/text.ts";

/** Where the choice waits until the person has signed in, and it can be saved in their account. */
export const pickedLanguageKey = "lyceum-picked-language";

export function LanguagePicker() {
  function pick(own: string) {
    if (!isLanguage(own)) return;
    sessionStorage.setItem(pickedLanguageKey, own);
    showLanguage({ own });
  }
  return (
    <select
      className="gate-language"
      aria-label={text("language")}
      value={language}
      onChange={({ target }) => pick(target.value)}
    >
      {languageOptions().map(({ value, label }) => (
        <option key={value} value={value} lang={value}>
          {label}
        </option>
      ))}
    </select>
  );
}
