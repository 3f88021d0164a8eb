/** The numbers that are printed on pages. An excerpt may start at 942, and a book at 1 after its preface. */
import type { Line, PrintedPage } from "./layout.ts";

/** Longer lines are footnotes. */
const charactersMax = 100;

/**
 * The printed number of each page that has one, by the page's position. Labels in the file come first. Otherwise it's a
 * number in `margins` that counts up from page to page.
 */
export function printedNumbers(
  pages: readonly PrintedPage[],
  margins: ReadonlySet<Line>,
): Map<number, string> {
  if (pages.some(({ number, label }) => label && label !== String(number)))
    return new Map(pages.map(({ number, label = "" }) => [number, label]));
  const candidates = pages.map(({ number, lines }) =>
    lines
      .filter((line) => margins.has(line) && line.text.length <= charactersMax)
      .flatMap(({ text }) =>
        [...text.matchAll(/(?<![\d.,:])\d{1,4}(?![.,:]?\d)/g)].map(([digits]) => ({
          offset: Number(digits) - number,
          isAlone: !/\p{L}/u.test(text),
        })),
      ),
  );
  const numbers = new Map<number, string>();
  for (const [at, { number }] of pages.entries()) {
    const nearby = candidates.slice(Math.max(0, at - 3), at + 4);
    const support = (offset: number) =>
      nearby.filter((page) => page.some((each) => each.offset === offset)).length;
    // "Exercise 1" and "Exercise 2" count up too, so a number among words needs more pages.
    const sure = nearby.flat().filter(({ offset, isAlone }) => support(offset) >= (isAlone ? 2 : 3));
    const own = sure.filter((each) => candidates[at]?.includes(each));
    const offsets = new Set((own.length > 0 ? own : sure).map(({ offset }) => offset));
    const [offset = 0] = offsets;
    if (offsets.size === 1 && number + offset > 0) numbers.set(number, String(number + offset));
  }
  return numbers;
}
