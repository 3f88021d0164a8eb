/** The languages that Lyceum speaks. Pages and server share this file. */

/** BCP 47 codes. English is the source of all translations. */
export const languages = ["en", "es", "de", "fr", "ar"] as const;
export type Language = (typeof languages)[number];

export function isLanguage(code: unknown): code is Language {
  return languages.some((language) => language === code);
}

export function directionOf(language: Language): "ltr" | "rtl" {
  return language === "ar" ? "rtl" : "ltr";
}

/** The locale of the dates and numbers that the server writes. Arabic gets the same digits as names and codes have. */
export function serverLocale(language: Language): string {
  return language === "en" ? "en-GB" : `${language}-u-nu-latn`;
}

/**
 * Keeps a name such as "C++" or "1. Basics" in one piece inside right-to-left text, where its punctuation would move to
 * the other end (Unicode Bidirectional Algorithm, UAX #9).
 */
export function isolated(value: string, language: Language): string {
  // Mail programs would take the marks for a part of a link.
  if (directionOf(language) === "ltr" || !/[a-z]/i.test(value) || /:\/\//.test(value)) return value;
  return /^\P{L}|\P{L}$/u.test(value) ? `\u2068${value}\u2069` : value;
}

/** Marks a text of the server for translation, such as the subject of an email. Whole sentences need no mark. */
export function translatable(text: string): string {
  return text;
}
