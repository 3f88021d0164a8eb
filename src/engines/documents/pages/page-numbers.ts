/** The numbers that are printed on pages. An excerpt may start at 942, and a book at 1 after its preface. */
import type { Line, PrintedPage } from "./layout.ts";

/** Longer lines are footnotes. */
const charactersMax = 100;

/**
 * The printed number of each page, by the page's position. That is a number in `margins` that
 * counts up from page to page, or else the file's label. Labels are often out of date, but they know "xii" and "A-3".
 */
export function printedNumbers(
  pages: readonly PrintedPage[],
  margins: ReadonlySet<Line>,
): Map<number, string> {
  if (hasSeveralSlidesPerPage(pages, margins)) return new Map();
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
  for (const [at, { number, label = "" }] of pages.entries()) {
    const nearby = candidates.slice(Math.max(0, at - 3), at + 4);
    const support = (offset: number) =>
      nearby.filter((page) => page.some((each) => each.offset === offset)).length;
    // "Exercise 1" and "Exercise 2" count up too, so a number among words needs more pages.
    const sure = nearby.flat().filter(({ offset, isAlone }) => support(offset) >= (isAlone ? 2 : 3));
    const own = sure.filter((each) => candidates[at]?.includes(each));
    const offsets = new Set((own.length > 0 ? own : sure).map(({ offset }) => offset));
    const [offset = 0] = offsets;
    const isCounted = offsets.size === 1 && number + offset > 0 && /^\d*$/.test(label);
    numbers.set(number, isCounted ? String(number + offset) : label);
  }
  return numbers;
}

/**
 * In such a handout, the number in the margin and the file's labels count slides, so neither names a page. It shows in
 * pages that also have the number before that one. Some slides have no number, so a quarter of the pages is enough.
 */
function hasSeveralSlidesPerPage(pages: readonly PrintedPage[], margins: ReadonlySet<Line>): boolean {
  const secondNumbers = pages.flatMap(({ lines }) => {
    const numbers = lines.filter(({ text }) => /^\d{1,4}$/.test(text));
    const followsAnother = ({ text, size }: Line) =>
      numbers.some((other) => other.size === size && Number(other.text) === Number(text) - 1);
    return numbers.find((line) => margins.has(line) && followsAnother(line))?.text ?? [];
  });
  return new Set(secondNumbers).size >= Math.max(2, pages.length / 4);
}
