/** Patterns run on RE2, whose time is linear in the answer (Cox, "Regular Expression Matching in the Wild", 2010). */
import { createRequire } from "node:module";
import type * as Re2 from "re2js";

const load = createRequire(import.meta.url);

/** Instructions of all patterns of one item. Matching can take this many steps for each letter. */
export const patternSizeMax = 2_000;

/** The compiled pattern, or what is wrong with it. */
export function compilePattern(pattern: string, isCaseSensitive: boolean): Re2.RE2JS | string {
  // A repetition is compiled as copies, so a large one would take long before we could measure it.
  const counts = [...pattern.matchAll(/\)\{(?:\d+,)?(\d+)/g)].map(([, count]) => Math.max(1, Number(count)));
  if (
    pattern.length *
      Math.min(
        1_000,
        counts.reduce((all, each) => all * each, 1),
      ) >
    10 * patternSizeMax
  )
    return "This pattern repeats too much. Use * or + instead of large counts.";
  const { RE2JS, RE2JSException } = load("re2js") as typeof Re2;
  try {
    return RE2JS.compile(pattern, isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    return "This pattern can't be read. Check its brackets. Lookarounds and backreferences aren't supported.";
  }
}

/** The text between the stars of a wildcard. */
export const piecesOf = (wildcard: string): string[] =>
  wildcard.split(/(?<!\\)\*/).map((piece) => piece.replaceAll("\\*", "*"));

/** Whether all of the text fits the wildcard. */
export function fitsWildcard(wildcard: string, text: string): boolean {
  const [first = "", ...middle] = piecesOf(wildcard);
  const last = middle.pop();
  if (last === undefined) return text === first;
  let from = first.length;
  for (const piece of middle) {
    const at = text.indexOf(piece, from);
    if (at < 0) return false;
    from = at + piece.length;
  }
  return text.startsWith(first) && text.slice(from).endsWith(last);
}
