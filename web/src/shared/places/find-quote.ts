/** Finds a quote among the words of a page, although hyphens, formulas and page breaks make them differ. */
import { quoteGap } from "../../../../src/shared/place-address.ts";

/** In scripts without spaces, each letter is a word. */
const word = /[\u0e00-\u0e7f\u3040-\u9fff]|(?:(?![\u0e00-\u0e7f\u3040-\u9fff])[\p{L}\p{M}\p{N}])+/gu;
/** With fewer of its words, the text has probably changed. No highlight is better than a wrong one. */
const foundShareMin = 0.4;
/** How many words after a quote's start we look for its end. The two ends of a passage are never further apart. */
const gapWordsMax = 1_500;

/** The words of a text, in a form that can be compared, and where they are. */
export function wordsOf(text: string): { key: string; from: number; to: number }[] {
  return [...text.matchAll(word)].map(({ 0: found, index }) => ({
    key: found.normalize("NFKC").toLowerCase(),
    from: index,
    to: index + found.length,
  }));
}

type Span = readonly [first: number, last: number];

/** The first and last word of the quote among `keys`, or null. */
export function findQuote(keys: readonly string[], quote: string): Span | null {
  const [start = [], end = []] = quote.split(quoteGap).map((part) => wordsOf(part).map(({ key }) => key));
  const head = align(keys, start);
  if (head === null) return align(keys, end);
  const tail = align(keys.slice(head[1], head[1] + gapWordsMax), end);
  return [head[0], head[1] + (tail?.[1] ?? 0)];
}

/** Local alignment (Smith and Waterman, 1981). Leaving out a word of the quote is free; one of the page costs half. */
function align(keys: readonly string[], sought: readonly string[]): Span | null {
  const none = { score: 0, first: 0 };
  let above = sought.map(() => none);
  let best = { score: 0, first: 0, last: 0 };
  for (const [at, key] of keys.entries()) {
    let cell = none;
    above = above.map((skipped, column, row) => {
      const before = row[column - 1] ?? none;
      if (skipped.score - 0.5 > cell.score) cell = { score: skipped.score - 0.5, first: skipped.first };
      if (sought[column] === key && before.score + 1 >= cell.score)
        cell = { score: before.score + 1, first: before.score > 0 ? before.first : at };
      return cell;
    });
    if (cell.score > best.score) best = { ...cell, last: at };
    if (best.score === sought.length) break;
  }
  return best.score > foundShareMin * sought.length ? [best.first, best.last] : null;
}
