/** Decides where the pages of one stack go. It never guesses: what isn't certain is left to a person, with a suggestion. Pure. */
import type { PageRow } from "../tables.ts";

export type Scanned = Pick<PageRow, "paper_number" | "candidates">;

/** `paper` is the number of a printed copy, or a group of pages without codes. It's null if there is no suggestion. */
export interface Sorted {
  readonly isCertain: boolean;
  readonly paper: { readonly copy: number } | { readonly group: number } | null;
  /** 0 for an extra page. */
  readonly number: number;
}

/** A feeder that takes two sheets loses one, which has up to two pages. */
const missingMax = 2;

/** Whether a stack was scanned from its last page. Null if nothing tells, as in 1, 2, 1, 2, 1. */
function isScannedBackward(pages: readonly Scanned[], pageCount: number): boolean | null {
  const numbers = pages.flatMap(({ candidates }) => (candidates.length === 1 ? candidates : []));
  const steps = (by: number) => numbers.filter((number, at) => numbers[at + 1] === number + by).length;
  const lead = steps(-1) - steps(1);
  return lead === 0 && pageCount > 1 && new Set(numbers).size > 1 ? null : lead > 0;
}

/** Without codes, a paper is a row of pages whose numbers go up. So a missing page never shifts the papers after it. */
function byOrder(pages: readonly Scanned[], pageCount: number): (Sorted | null)[] {
  const isReversed = isScannedBackward(pages, pageCount);
  let [group, last] = [0, Infinity];
  const sorted = (isReversed ? pages.toReversed() : pages).map(({ candidates }): Sorted | null => {
    if (candidates.length === 0) return null;
    const ascending = candidates.toSorted((one, other) => one - other);
    const back = ascending.length === 1 ? last - (ascending[0] ?? 0) : -1;
    // A page number that repeats or steps back a little is a duplicate scan. In a short exam, though, it could be from the next
    // paper, with the pages in between lost.
    if (back >= 0 && back < missingMax && pageCount - 1 - back > missingMax + 1)
      return { isCertain: true, paper: { group }, number: last - back };
    const next = ascending.find((number) => number > last && number <= last + 1 + missingMax);
    // A page that could be a first page may start the next student's paper, so it only continues this one if it also fits the
    // very next page number.
    const continues = next !== undefined && (next === last + 1 || !candidates.includes(1));
    if (!continues) group++;
    last = continues ? next : (ascending[0] ?? 0);
    return { isCertain: isReversed !== null || !continues, paper: { group }, number: last };
  });
  return isReversed ? sorted.reverse() : sorted;
}

/** `pages` are in the order of scanning. */
export function sortStack(pages: readonly Scanned[], pageCount: number): Sorted[] {
  const certain = pages.some((page) => page.paper_number !== null)
    ? pages.map(({ paper_number: copy, candidates: [number = 0] }) =>
        copy === null ? null : { isCertain: true, paper: { copy }, number },
      )
    : byOrder(pages, pageCount);
  const taken = new Set(certain.map((each) => JSON.stringify([each?.paper, each?.number])));
  return pages.map(({ candidates }, at) => {
    const own = certain[at];
    if (own) return own;
    const before = certain.findLast((each, index) => index < at && each !== null);
    const after = certain.find((each, index) => index > at && each !== null);
    const gaps = [before, after].flatMap((near) =>
      near
        ? candidates
            .filter((number) => !taken.has(JSON.stringify([near.paper, number])))
            .map((number) => ({ paper: near.paper, number }))
        : [],
    );
    return { isCertain: false, ...(gaps[0] ?? { paper: before?.paper ?? null, number: 0 }) };
  });
}
