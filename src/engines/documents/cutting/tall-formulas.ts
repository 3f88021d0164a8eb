/** The upper rows of a matrix are printed above its line of text. We join them to that line, so that a cut above the line keeps the matrix whole. */
import { hasWords } from "#shared/sheets/spans.ts";
import type { Bitmap } from "./bitmap.ts";
import type { TextLine } from "./text-lines.ts";

/** The lines of a column from top to bottom, each with the upper rows of its formulas. */
export function withUpperRows(
  lines: readonly TextLine[],
  bitmap: Bitmap,
  { isRightToLeft }: { readonly isRightToLeft: boolean },
): TextLine[] {
  /**
   * Whether `row` is an upper row of a formula in `line`: it has no words, begins after the line does, and a bracket leads down
   * to the line.
   */
  function isUpperRow(row: TextLine, line: TextLine): boolean {
    const { size, start, highest } = line;
    const indent = isRightToLeft ? start.right - row.start.right : row.start.left - start.left;
    if (hasWords(row) || indent < size / 2 || highest - row.lowest > 2 * size) return false;
    const left = Math.min(start.left, row.start.left - size);
    const right = Math.max(start.right, row.start.right + size);
    return bitmap
      .inkByRow(left, right)
      .slice(Math.ceil(row.lowest), Math.ceil(highest))
      .every((amount) => amount > 0);
  }
  const fromBelow: TextLine[] = [];
  for (const row of lines.toReversed()) {
    const line = fromBelow.at(-1);
    if (line === undefined || !isUpperRow(row, line)) fromBelow.push(row);
    else {
      const prose = line.prose.includes("[…]") ? line.prose : `${line.prose} […]`;
      fromBelow.splice(-1, 1, { ...line, text: `${line.text} ${row.text}`, prose, highest: row.highest });
    }
  }
  return fromBelow.reverse();
}
