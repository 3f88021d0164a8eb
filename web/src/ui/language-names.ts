import { type Language, languages } from "../../../src/shared/languages.ts";

/** A language's name in that language, so that people find theirs on a page that they can't read. */
export function languageName(language: Language): string {
  const name = new Intl.DisplayNames(language, { type: "language" }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

/** All languages, for a `Select`. */
export const languageOptions = () => languages.map((value) => ({ value, label: languageName(value) }));
