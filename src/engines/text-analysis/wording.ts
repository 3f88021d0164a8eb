/** Compares texts by their words. These checks need no model, so no text can talk them out of their result. */
import { foldText } from "#base/folding.ts";
import { searchTerms } from "../text-index/ranking/terms.ts";

/** The different stems of a text, without stop words. */
export function termsOf(text: string): Set<string> {
  return new Set(searchTerms(text));
}

/** How many of `part` are also in `whole`. */
export function sharedCount(part: ReadonlySet<string>, whole: ReadonlySet<string>): number {
  return [...part].filter((each) => whole.has(each)).length;
}

/** The same as a share, from 0 to 1. */
export function shareIn(part: ReadonlySet<string>, whole: ReadonlySet<string>): number {
  return sharedCount(part, whole) / Math.max(part.size, 1);
}

/** All words in order, without case, accents and punctuation. */
export function wordsOf(text: string): string[] {
  return (
    foldText(text)
      .replaceAll("'", "")
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

/** Whether the words of `phrase` follow each other in `text`. */
export function hasPhrase(text: string, phrase: string): boolean {
  return phrasesIn(text)(phrase);
}

/** The same for many phrases. It reads the text only once. */
export function phrasesIn(text: string): (phrase: string) => boolean {
  const words = ` ${wordsOf(text).join(" ")} `;
  return (phrase) => words.includes(` ${wordsOf(phrase).join(" ")} `);
}

/** Every run of `length` words. Texts that share long ones were copied from each other (Broder, 1997). */
export function shinglesOf(text: string, length: number): Set<string> {
  const words = wordsOf(text);
  return new Set(words.slice(length - 1).map((_word, at) => words.slice(at, at + length).join(" ")));
}

/** Finds the words that reverse a statement. `termsOf` leaves most of them out. */
export const negation = /\b(?:not|never|no|cannot|neither|nor|without)\b|n['’]t\b/i;
