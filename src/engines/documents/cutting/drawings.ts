/** Finds the ink of a page that isn't text: figures, and handwriting. */
import { intersect } from "#shared/sheets/spans.ts";
import type { Fragment } from "../pages/fragments.ts";
import { boxOf } from "../pages/glyphs.ts";
import { boxAround, cornersOf, grow, type Point } from "../scans/geometry.ts";
import type { Bitmap, Box } from "./bitmap.ts";

export interface Drawings {
  /** The box around each figure, including its labels. A frame around text doesn't count as a figure. */
  readonly figures: readonly Box[];
  /**
   * How much ink in the box isn't text, in square points. Horizontal lines don't count, and neither does a frame if the box has
   * text. A circle around a word does.
   */
  inkIn(box: Box, hasText: boolean): number;
}

/** In points, like the sizes below. The page is looked at in squares of this size. */
const cell = 3;
/** Ink that is closer belongs to the same drawing. */
const gapMax = 9;
/** Ink that is less tall than this is a horizontal line or the bar of a fraction, not a drawing. */
const heightMin = 9;
const figureSideMin = 30;
/** How far from its figure a label can be. */
const labelDistanceMax = 10;

interface Blot {
  readonly box: Box;
  /** The middles of its squares. */
  readonly points: readonly Point[];
}

export function drawingsOf(bitmap: Bitmap, fragments: readonly Fragment[]): Drawings {
  const blots = blotsOf(bitmap, fragments).filter(({ box }) => box.bottom - box.top >= heightMin);
  const texts = fragments.map(({ left, right, baseline, size }) => ({
    box: { left, right, top: baseline - size, bottom: baseline + size / 3 },
    isLong: right - left > bitmap.width / 4,
  }));
  const linesIn = ({ box }: Blot) =>
    texts.filter((text) => text.isLong && intersect(text.box, grow(box, -cell)));
  const unframed = blots.filter((blot) =>
    linesIn(blot).every(({ box }) => box.left < blot.box.left || box.right > blot.box.right),
  );
  const figures = blots.filter(
    (blot) =>
      Math.min(blot.box.right - blot.box.left, blot.box.bottom - blot.box.top) >= figureSideMin &&
      linesIn(blot).length === 0,
  );
  function withLabels({ box }: Blot): Box {
    const labels = texts.filter((text) => !text.isLong && intersect(text.box, grow(box, labelDistanceMax)));
    return around([box, ...labels.map((label) => label.box)]);
  }
  return {
    figures: joined(figures.map(withLabels)),
    inkIn({ left, top, right, bottom }, hasText) {
      const points = (hasText ? unframed : blots).flatMap((blot) =>
        blot.box.top < bottom && blot.box.bottom > top ? blot.points : [],
      );
      return cell ** 2 * points.filter(([x, y]) => x >= left && x < right && y >= top && y < bottom).length;
    },
  };
}

/** The connected pieces of ink outside of glyphs. */
function blotsOf(bitmap: Bitmap, fragments: readonly Fragment[]): Blot[] {
  // A very large page, such as a poster, gets larger squares, because it's drawn at a lower resolution.
  const side = Math.max(cell, Math.max(bitmap.width, bitmap.height) / 600);
  const [columns, rows] = [Math.ceil(bitmap.width / side) + 1, Math.ceil(bitmap.height / side) + 1];
  const square = (points: number, count: number) =>
    Math.max(0, Math.min(count - 1, Math.floor(points / side)));
  const ink = new Uint8Array(columns * rows);
  bitmap.eachInk({ left: 0, top: 0, right: bitmap.width, bottom: bitmap.height }, (x, y) => {
    ink[square(y, rows) * columns + square(x, columns)] = 1;
  });
  for (const [left, top, right, bottom] of fragments.flatMap(({ glyphs }) => glyphs.map(boxOf)))
    for (let row = square(top - 1, rows); row <= square(bottom + 1, rows); row++)
      ink.fill(0, row * columns + square(left - 1, columns), row * columns + square(right + 1, columns) + 1);

  const reach = Math.ceil(gapMax / side);
  const blots: Blot[] = [];
  for (let first = ink.indexOf(1); first >= 0; first = ink.indexOf(1, first)) {
    ink[first] = 0;
    const points: Point[] = [];
    for (let waiting = [first], at = waiting.pop(); at !== undefined; at = waiting.pop()) {
      const [column, row] = [at % columns, Math.floor(at / columns)];
      points.push([(column + 0.5) * side, (row + 0.5) * side]);
      for (let down = Math.max(0, row - reach); down <= Math.min(rows - 1, row + reach); down++)
        for (
          let across = Math.max(0, column - reach);
          across <= Math.min(columns - 1, column + reach);
          across++
        )
          if (ink[down * columns + across] === 1) {
            ink[down * columns + across] = 0;
            waiting.push(down * columns + across);
          }
    }
    blots.push({ box: grow(boxAround(points), side / 2), points });
  }
  return blots;
}

/** Boxes that overlap become one. */
function joined(boxes: readonly Box[]): Box[] {
  let all: Box[] = [];
  for (const box of boxes) {
    const touched = all.filter((other) => intersect(other, box));
    all = [...all.filter((other) => !touched.includes(other)), around([box, ...touched])];
  }
  return all;
}

const around = (boxes: readonly Box[]): Box => boxAround(boxes.flatMap(cornersOf));
