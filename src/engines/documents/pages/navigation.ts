/** Finds the bar with a talk's sections, which Beamer and other programs draw next to or above each slide. */
import type { Line } from "./layout.ts";

/** Fewer lines, or fewer pages with them, are no pattern. */
const repeatsMin = 3;

/** Where a line starts and ends, as seen from the left, the right and the top. Footnotes are at the bottom. */
const sides: readonly ((line: Line) => { readonly from: number; readonly to: number })[] = [
  ({ left, right }) => ({ from: left, to: right }),
  ({ left, right }) => ({ from: -right, to: -left }),
  ({ baseline, size }) => ({ from: baseline - size, to: baseline }),
];

/** Small print that most pages have at one edge, and what is between it, such as the parts of the current section. */
export function navigationLines(
  pages: readonly (readonly Line[])[],
  usualSize: (lines: readonly Line[]) => number,
): Set<Line> {
  const keyOf = ({ left, text }: Line) => `${Math.round(left)} ${text}`;
  const uses = Map.groupBy(
    pages.flatMap((lines) => [...new Set(lines.map(keyOf))]),
    (key) => key,
  );
  const isRepeated = (line: Line) =>
    /\p{L}/u.test(line.text) &&
    (uses.get(keyOf(line))?.length ?? 0) >= Math.max(repeatsMin, pages.length / 2);
  const bodySize = usualSize(pages.flat().filter((line) => !isRepeated(line)));
  const bars = pages.flatMap((lines) => {
    const { small = [], content = [] } = Object.groupBy(lines, ({ size }) =>
      size < bodySize ? "small" : "content",
    );
    const repeated = small.filter(isRepeated);
    return sides.flatMap((spanOf) => {
      const edge = content.reduce((least, line) => Math.min(least, spanOf(line).from), Infinity);
      const bar = repeated.filter((line) => spanOf(line).to < edge);
      const end = bar.reduce((most, line) => Math.max(most, spanOf(line).to), -Infinity);
      const sizes = new Set(bar.map(({ size }) => size));
      const isInBar = (line: Line) =>
        sizes.has(line.size) && spanOf(line).from < end && spanOf(line).to < edge;
      if (bar.length < repeatsMin) return [];
      // Without other text, we can't tell at which edge it is.
      return content.length === 0 ? bar : small.filter(isInBar);
    });
  });
  return new Set(bars);
}
