/** Finds words at their place in a text, so that every quotation we show is the student's own. */
import { foldText } from "#base/folding.ts";
import { stopWords } from "#engines/text-index/ranking/terms.ts";
import { unspaced } from "#engines/text-index/words.ts";

export interface Token {
  /** Without case and accents. */
  readonly word: string;
  readonly start: number;
  readonly end: number;
}

/** Numbers, words, and the signs that change what a formula means. */
const token = new RegExp(
  `(?:(?<![\\p{L}\\p{N}])[-−])?\\d{1,40}(?:[.,]\\d{1,40}){0,5}|${unspaced.source}|(?:(?!${unspaced.source})[\\p{L}\\p{M}\\p{N}]|(?<=\\p{L})['’](?=\\p{L})){1,60}|!=|(?![|~])[\\p{Sm}^%]`,
  "gu",
);
const quoteCharactersMax = 600;

/** The words of a text, without punctuation and the marks of Markdown. */
export function tokensIn(text: string): Token[] {
  return Array.from(text.matchAll(token), ({ 0: word, index }) => ({
    // Folding is slow, and it would turn ≠ into =.
    word: /^\w+$|^[\p{Sm}\p{Script=Han}]$/u.test(word)
      ? word.toLowerCase()
      : foldText(word).replaceAll("'", ""),
    start: index,
    end: index + word.length,
  }));
}

/** The same, without their places. */
export function wordsIn(text: string): string[] {
  return tokensIn(text).map(({ word }) => word);
}

/** The text from the first of these tokens to the last, or its beginning if that is long. */
export function quoteOf(text: string, tokens: readonly Token[]): string {
  const start = tokens[0]?.start ?? 0;
  return text.slice(start, tokens.findLast(({ end }) => end - start <= quoteCharactersMax)?.end ?? start);
}

/** Looks up what a model claims to quote. Case and punctuation may differ, words may not. Null if it isn't there. */
export function quoteFinder(text: string): (claimed: string) => string | null {
  const tokens = tokensIn(text);
  const all = ` ${tokens.map(({ word }) => word).join(" ")} `;
  return (claimed) => {
    if (claimed.trim() === text.trim() && text.length <= quoteCharactersMax) return text.trim();
    const words = wordsIn(claimed);
    const at = all.indexOf(` ${words.join(" ")} `);
    // "Of the" is in every text, so it proves nothing.
    const isFiller = words.every((word) => stopWords.has(word)) && words.length < tokens.length;
    if (at < 0 || isFiller) return null;
    const first = all.slice(0, at).split(" ").length - 1;
    return quoteOf(text, tokens.slice(first, first + words.length)) || null;
  };
}

/** Quotations for one level or deduction. */
export const evidenceMax = 3;

/** Those of a model's quotations that are in the text. One with an ellipsis counts in its parts. */
export function checkedQuotes(claimed: readonly string[], text: string): string[] {
  const find = quoteFinder(text);
  const quotes = claimed.flatMap(
    (quote) => find(quote) ?? quote.split(/\.{3}|…/, evidenceMax).flatMap((fragment) => find(fragment) ?? []),
  );
  return [...new Set(quotes)].slice(0, evidenceMax);
}
