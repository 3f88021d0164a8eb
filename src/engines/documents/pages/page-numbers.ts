/** The numbers that are printed on pages. An excerpt may start at 942, and a book at 1 after its preface. */
import { handoutPlace, pagePlace } from "#shared/place-address.ts";
import type { Line, PrintedPage } from "./layout.ts";

/** A longer line in the margin is a footnote, and isn't searched for a page number. */
const charactersMax = 100;

/** Returns a function for the place of a page, with its printed number or with those of its slides. */
export function placeFinder(
  pages: readonly PrintedPage[],
  margins: ReadonlySet<Line>,
): (page: PrintedPage) => string {
  const samples = sampleSlideNumbers(pages, margins);
  if (samples !== undefined) return (page) => placeInHandout(page, samples);
  const labels = printedNumbers(pages, margins);
  return ({ number }) => pagePlace(number, labels.get(number));
}

/**
 * The printed number of each page, by the page's position. That is a number in `margins` that
 * counts up from page to page, or else the file's label. Labels are often out of date, but they know "xii" and "A-3".
 */
function printedNumbers(pages: readonly PrintedPage[], margins: ReadonlySet<Line>): Map<number, string> {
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
 * Two slide numbers from one page, if the file has several slides on each. That shows in pages that have a number in the
 * margin and also the number before it. Some slides have no number, so a quarter of the pages is enough.
 */
function sampleSlideNumbers(pages: readonly PrintedPage[], margins: ReadonlySet<Line>): Line[] | undefined {
  const pairs = new Map<string, Line[]>();
  for (const numbers of pages.map(numberLines))
    for (const line of numbers.filter((each) => margins.has(each))) {
      const before = numbers.find(
        ({ size, text }) => size === line.size && Number(text) === Number(line.text) - 1,
      );
      if (before === undefined) continue;
      pairs.set(line.text, [before, line]);
      break;
    }
  return pairs.size >= Math.max(2, pages.length / 4) ? [...pairs.values()].at(-1) : undefined;
}

/** Slide numbers have the size and the column of a sample. They are only trusted if they count up without a gap. */
function placeInHandout(page: PrintedPage, samples: readonly Line[]): string {
  const numbers = numberLines(page)
    .filter(({ size, left }) =>
      samples.some((each) => each.size === size && Math.abs(each.left - left) < 2 * size),
    )
    .map(({ text }) => Number(text))
    .sort((one, other) => one - other);
  const [first] = numbers;
  return first !== undefined && numbers.every((number, at) => number === first + at)
    ? handoutPlace(page.number, { first, last: first + numbers.length - 1 })
    : pagePlace(page.number);
}

const numberLines = ({ lines }: PrintedPage) => lines.filter(({ text }) => /^\d{1,4}$/.test(text));
