/** Patterns run on RE2, whose time is linear in the answer (Cox, "Regular Expression Matching in the Wild", 2010). */
import { createRequire } from "node:module";
import type * as Re2 from "re2js";

const load = createRequire(import.meta.url);

/** Instructions of all patterns of one item. Matching can take this many steps for each letter. */
export const patternSizeMax = 1_000;
/** The limit for the estimated work of compiling all patterns of one item. */
export const patternCostMax = 8_000;

/**
 * An estimate of the work to compile it, which can be long before there is a program to measure. Repetitions become
 * copies, and ignoring case visits each letter of a range.
 */
export function costOf(pattern: string, isCaseSensitive: boolean): number {
  let [size, copies] = [pattern.length, 1];
  for (const [, group, count] of pattern.matchAll(/(\)?)(?<!\\x)\{(?:\d+,)?(\d+)/g))
    if (group) copies *= Math.max(1, Number(count));
    else size += Number(count);
  const wide =
    isCaseSensitive && !/\(\?\w*i/.test(pattern) ? null : pattern.match(/-(?:\\x\{|\\?[\u1000-\uffff])/g);
  const classes = pattern.match(/\\p/gi);
  return size * Math.min(copies, 1_000) + 2_000 * (wide?.length ?? 0) + 400 * (classes?.length ?? 0);
}

/** The compiled pattern, or what is wrong with it. */
export function compilePattern(pattern: string, isCaseSensitive: boolean): Re2.RE2JS | string {
  if (costOf(pattern, isCaseSensitive) > patternCostMax)
    return "This pattern is too large. Use smaller counts and ranges.";
  const { RE2JS, RE2JSException } = load("re2js") as typeof Re2;
  try {
    return RE2JS.compile(pattern, isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    return "This pattern can't be read. Check its brackets. Lookarounds and backreferences aren't supported.";
  }
}

/** The text between the stars of a wildcard. */
export const segmentsOf = (wildcard: string): string[] =>
  wildcard.split(/(?<!\\)\*/).map((segment) => segment.replaceAll("\\*", "*"));

/** Whether all of the text fits the wildcard. */
export function fitsWildcard(wildcard: string, text: string): boolean {
  const [first = "", ...middle] = segmentsOf(wildcard);
  const last = middle.pop();
  if (last === undefined) return text === first;
  let from = first.length;
  for (const segment of middle) {
    const at = text.indexOf(segment, from);
    if (at < 0) return false;
    from = at + segment.length;
  }
  return text.startsWith(first) && text.slice(from).endsWith(last);
}
