/** The person's language, for pages, emails and notifications. */
import type { Language } from "../../../../../src/shared/languages.ts";
import { useMe } from "../../../app/frame/me.ts";
import { useCommand } from "../../../client/data.ts";
import { showLanguage } from "../../../client/language.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { languageName, languageOptions } from "../../../ui/language-names.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";

export function LanguageChoice() {
  const { language, school } = useMe();
  const { run, error } = useCommand("identity.setLanguage");

  async function choose(chosen: Language | "school") {
    const saved = await run({ language: chosen === "school" ? null : chosen }).catch(() => null);
    if (saved !== null) showLanguage({ own: saved.language });
  }

  const sameAsSchool = text("account.schoolLanguage", { language: languageName(school.language) });
  return (
    <div className="stack">
      <Select<Language | "school">
        label={text("language")}
        options={[{ value: "school", label: sameAsSchool }, ...languageOptions()]}
        value={language ?? "school"}
        onChange={(chosen) => void choose(chosen)}
      />
      {error !== null && <ErrorNotice error={error} />}
    </div>
  );
}
