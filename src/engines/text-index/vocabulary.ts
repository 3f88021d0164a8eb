/**
 * The words of the index and how many entries have them, kept in memory. In a large school, counting all of them takes
 * longer than a search may, so they are counted by their first letter when it's needed.
 */
import type { DatabaseSync } from "node:sqlite";
import { guessedLengthMin, slipsMax } from "./spelling.ts";

export interface KnownWord {
  readonly term: string;
  readonly uses: number;
}

export type Vocabulary = ReturnType<typeof createVocabulary>;

/** How much the index may grow before its words are counted again. A guess does not need the newest words. */
const growthMax = 1.01;

/** No one mistypes longer words. */
const lengthMax = 40;
const alphabet = [..."abcdefghijklmnopqrstuvwxyz"];

export function createVocabulary(database: DatabaseSync) {
  const newest = database.prepare("select coalesce(max(id), 0) as id from entries");
  const counted = database.prepare(
    `select term, sum(doc) as uses from words where term >= ? and term <= ?
     and col <> 'audience' and length(term) between ${guessedLengthMin - 1} and ${lengthMax} group by term`,
  );
  const byInitial = new Map<string, readonly (KnownWord & { readonly letters: number })[]>();
  let countedAt = -1;

  const between = (first: string, last: string) =>
    counted.all(first, last).map(({ term, uses }) => ({
      term: String(term),
      uses: Number(uses),
      letters: lettersOf(String(term)),
    }));

  function beginningWith(initial: string) {
    const id = Number(newest.get()?.id);
    if (id < countedAt || id > countedAt * growthMax) {
      byInitial.clear();
      countedAt = id;
    }
    const words = byInitial.get(initial) ?? between(initial, `${initial}\u{10ffff}`);
    byInitial.set(initial, words);
    return words;
  }

  return {
    /** Known words that may be the one that was meant. If the first letter is wrong, it must be the only error. */
    near(word: string): KnownWord[] {
      if (word.length > lengthMax) return [];
      const [first = "", second = "", ...others] = word;
      const rest = word.slice(first.length);
      const slips = slipsMax(word.length);
      const own = lettersOf(word);
      const alike = beginningWith(first).filter(
        ({ term, letters }) =>
          Math.abs(term.length - word.length) <= slips && hasAtMost(2 * slips, own ^ letters),
      );
      const swapped = [second, first, ...others].join("");
      const corrected = new Set([
        rest,
        swapped,
        ...alphabet.flatMap((letter) => [letter + rest, letter + word]),
      ]);
      return [
        ...alike,
        ...[...corrected].flatMap((each) => (each.startsWith(first) ? [] : between(each, each))),
      ];
    },
  };
}

/** A bit for each letter in the word. One error changes at most two bits, which rules out most words quickly. */
function lettersOf(word: string): number {
  return [...word].reduce((bits, letter) => bits | (1 << ((letter.codePointAt(0) ?? 0) % 32)), 0);
}

function hasAtMost(count: number, bits: number): boolean {
  return bits === 0 || (count > 0 && hasAtMost(count - 1, bits & (bits - 1)));
}
