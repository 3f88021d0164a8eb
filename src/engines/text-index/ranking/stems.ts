/**
 * The stems of words in languages other than English, by Snowball's algorithms (https://snowballstem.org). An entry has
 * them in addition to its usual terms, so a word that is typed without its accents is still found.
 */
import { stemmer as arabic } from "@orama/stemmers/arabic";
import { stemmer as french } from "@orama/stemmers/french";
import { stemmer as german } from "@orama/stemmers/german";
import { stemmer as spanish } from "@orama/stemmers/spanish";
import { foldText } from "#base/folding.ts";
import type { Language } from "#shared/languages.ts";
import { searchTerms, termsBy } from "./terms.ts";

const stemmers: Readonly<Record<Language, ((word: string) => string) | null>> = {
  // The usual terms are English stems already.
  en: null,
  es: spanish,
  de: german,
  fr: french,
  ar: arabic,
};

/** One for each of the text's `searchTerms`, in the same order. None for English. */
export function stemsOf(text: string, language: Language): string[] {
  const stem = stemmers[language];
  return stem === null ? [] : termsBy(text, (word) => `${language}:${foldText(stem(word.toLowerCase()))}`);
}

/** The stem for each of a question's `searchTerms`. */
export function stemsByTerm(question: string, language: Language): ReadonlyMap<string, string> {
  const terms = searchTerms(question);
  return new Map(stemsOf(question, language).map((stem, at) => [terms[at] ?? "", stem]));
}
