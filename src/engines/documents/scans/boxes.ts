/** Finds the boxes of choice questions on a blank page, and reads which ones a student has marked. All lengths are in pixels. */
import { type Box, boxAround, cornersOf, grow } from "./geometry.ts";
import { eachPixel, type Pixels, paperLevel, sizeOf } from "./pixels.ts";

const printedBelow = 170;

function shareDarker(gray: Pixels, box: Box, level: number): number {
  let [dark, all] = [0, 0];
  eachPixel(gray, box, (value) => {
    all++;
    if (value < level) dark++;
  });
  return dark / (all || 1);
}

/** The box around each connected shape of print. */
export function shapesOf(blank: Pixels): Box[] {
  const { data, width } = blank;
  const isSeen = new Uint8Array(data.length);
  const shapes: Box[] = [];
  eachPixel(blank, sizeOf(blank), (value, x, y) => {
    if (value >= printedBelow || isSeen[y * width + x]) return;
    const shape = { left: x, top: y, right: x + 1, bottom: y + 1 };
    const open = [y * width + x];
    for (let at = open.pop(); at !== undefined; at = open.pop()) {
      shape.left = Math.min(shape.left, at % width);
      shape.right = Math.max(shape.right, (at % width) + 1);
      shape.bottom = Math.max(shape.bottom, Math.floor(at / width) + 1);
      for (let near = 0; near < 9; near++) {
        const next = at + (Math.floor(near / 3) - 1) * width + (near % 3) - 1;
        if ((data[next] ?? 255) >= printedBelow || isSeen[next]) continue;
        isSeen[next] = 1;
        open.push(next);
      }
    }
    shapes.push(shape);
  });
  return shapes;
}

/** Empty squares and circles that stand alone, unlike the letter O. `point` is the size of a point. */
export function emptyBoxesAmong(shapes: readonly Box[], blank: Pixels, point: number): Box[] {
  return shapes.filter((box) => {
    const [width, height] = [box.right - box.left, box.bottom - box.top];
    if (width < 5.5 * point || width > 20 * point || Math.abs(width - height) > 0.1 * width) return false;
    const hasInk = (part: Partial<Box>) => shareDarker(blank, { ...box, ...part }, printedBelow) > 0;
    const { left, top, right, bottom } = grow(box, -0.22 * width);
    const middle = grow(box, -0.42 * width);
    const isClosed = [
      { ...middle, left: box.left, right: left },
      { ...middle, left: right, right: box.right },
      { ...middle, top: box.top, bottom: top },
      { ...middle, top: bottom, bottom: box.bottom },
    ].every(hasInk);
    return (
      isClosed &&
      !hasInk(grow(box, -0.28 * width)) &&
      !hasInk({ left: box.left - 2 * point, right: box.left }) &&
      !hasInk({ left: box.right, right: box.right + 2 * point })
    );
  });
}

/** A straightened scan and its blank page, both gray and of the same size. `blurred` is the blank one, with wider strokes. */
export interface Overlay {
  readonly scan: Pixels;
  readonly blank: Pixels;
  readonly blurred: Pixels;
  readonly point: number;
}

/** The small shift that lays the print in `box` best over the scan. Paper bends in a feeder. */
function shiftIn({ scan, blank }: Overlay, box: Box): number {
  const printed: number[] = [];
  eachPixel(blank, box, (value, x, y) => value < printedBelow && printed.push(y * blank.width + x));
  let best = { shift: 0, light: Infinity };
  for (let y = -4; y <= 4; y++)
    for (let x = -4; x <= 4; x++) {
      const shift = y * scan.width + x;
      const light = printed.reduce((sum, at) => sum + (scan.data[at + shift] ?? 255), Math.hypot(x, y));
      if (light < best.light) best = { shift, light };
    }
  return best.shift;
}

export interface Marked {
  /** Indexes of the boxes. */
  readonly marked: number[];
  /** False if a person should look: a faint mark, marks of two kinds, none at all, one that is crossed out, or writing next to them. */
  readonly isSure: boolean;
  /** How much of the fullest box is covered with ink, from 0 to 1. A cross covers about 0.3. */
  readonly coverage: number;
}

/**
 * A box counts as filled in if ink covers more than this share. It's high, because a thick cross or a scribble can cover most of
 * a small box.
 */
const filledAbove = 0.9;

/** Shades of a pen's stroke, and of any trace, as a share of the paper's lightness. */
const [darkBelow, faintBelow] = [0.72, 0.86];

const isOutside = (boxes: readonly Box[]) => (x: number, y: number) =>
  boxes.every((box) => x < box.left || x >= box.right || y < box.top || y >= box.bottom);

/** The pairs of places in `around` that face each other across `box`: left and right, above and below, and the two diagonals. */
function oppositeCells(box: Box, around: Box): Box[][] {
  const middle = grow(box, -0.2 * (box.right - box.left));
  const [left, right] = [
    { left: around.left, right: middle.left },
    { left: middle.right, right: around.right },
  ];
  const [above, below] = [
    { top: around.top, bottom: middle.top },
    { top: middle.bottom, bottom: around.bottom },
  ];
  return [
    [
      { ...middle, ...left },
      { ...middle, ...right },
    ],
    [
      { ...middle, ...above },
      { ...middle, ...below },
    ],
    [
      { ...left, ...above },
      { ...right, ...below },
    ],
    [
      { ...right, ...above },
      { ...left, ...below },
    ],
  ];
}

/** A row or column of pixels meets a cross or a tick twice at most. If several meet more strokes, something is drawn over it. */
function hasThirdStroke(page: Pixels, box: Box, shadeAt: (x: number, y: number) => number | null): boolean {
  const directions = [(_: number, y: number) => y, (x: number) => x];
  return directions.some((lineOf) => {
    const lines = new Map<number, { strokes: number; isInStroke: boolean }>();
    eachPixel(page, box, (_, x, y) => {
      const shade = shadeAt(x, y);
      if (shade === null) return;
      const { strokes = 0, isInStroke = false } = lines.get(lineOf(x, y)) ?? {};
      // A pencil's stroke is grainy, so only clean paper ends it.
      const isInk = shade < (isInStroke ? faintBelow : darkBelow);
      lines.set(lineOf(x, y), { strokes: strokes + Number(isInk && !isInStroke), isInStroke: isInk });
    });
    return [...lines.values()].filter(({ strokes }) => strokes > 2).length > 0.12 * lines.size;
  });
}

/** `region` is the whole question. */
export function readBoxes(overlay: Overlay, boxes: readonly Box[], region: Box): Marked {
  const { scan, blurred, point } = overlay;
  const { top, bottom } = grow(boxAround(boxes.flatMap(cornersOf)), 6 * point);
  const rows = { ...region, top, bottom };
  const [paper, shift] = [paperLevel(scan, rows), shiftIn(overlay, rows)];
  /** How light the scan is compared with its paper, or null where something is printed. */
  const shadeAt = (x: number, y: number) =>
    (blurred.data[y * blurred.width + x] ?? 0) < 232
      ? null
      : (scan.data[y * scan.width + x + shift] ?? 255) / paper;
  function added(box: Box, counts: (x: number, y: number) => boolean = () => true) {
    const sums = { free: 0, dark: 0, faint: 0 };
    eachPixel(blurred, box, (_, x, y) => {
      const shade = shadeAt(x, y);
      if (shade === null || !counts(x, y)) return;
      sums.free++;
      if (shade < darkBelow) sums.dark++;
      if (shade < faintBelow) sums.faint++;
    });
    return sums;
  }
  const shares = boxes.map((box) => {
    const { free, dark, faint } = added(grow(box, -0.12 * (box.right - box.left)));
    return free < 12 ? { dark: 0, faint: 0.1 } : { dark: dark / free, faint: faint / free };
  });
  const marked = shares.flatMap(({ faint }, at) => (faint >= 0.12 ? at : []));
  const marks = shares.filter((_, at) => marked.includes(at));
  const [darks, faints] = [marks.map(({ dark }) => dark), marks.map(({ faint }) => faint)];
  // A tick runs out of its box. Ink around an empty box may be a circle that chooses it.
  const near = marked.flatMap((at) => (boxes[at] ? grow(boxes[at], 7 * point) : []));
  const elsewhere = added(rows, isOutside(near));
  /** In square points, further than `margin` points from any box. */
  const inkOutside = (box: Box, margin: number) =>
    added(box, isOutside(boxes.map((each) => grow(each, margin * point)))).dark / point ** 2;
  function isCrossedOut(box: Box, at: number): boolean {
    const around = grow(box, 7 * point);
    const isFilled = (shares[at]?.faint ?? 0) > filledAbove;
    const [across = false, upright = false, ...diagonals] = oppositeCells(box, around).map((cells) =>
      cells.every((cell) => inkOutside(cell, 1) > (isFilled ? 1 : 0.3)),
    );
    // The pen often slips a little over the edge of a filled box, but not in two corners alone.
    if (isFilled)
      return inkOutside(around, 2) > 4 || across !== upright || (!across && diagonals.includes(true));
    // A cross leaves its box at the corners, and a tick on one side. Only a line through it leaves on two opposite sides.
    return across || upright || hasThirdStroke(blurred, grow(box, 2 * point), shadeAt);
  }
  const isSure =
    marked.length > 0 &&
    !boxes.some((box, at) => marked.includes(at) && isCrossedOut(box, at)) &&
    shares.every(({ faint }, at) => marked.includes(at) || faint < 0.05) &&
    // A mark that is canceled has more ink than the others, and erasing leaves a smudge.
    Math.max(...faints) - Math.min(...faints) < 0.35 &&
    Math.max(...darks) < 1.4 * Math.min(...darks) + 0.05 &&
    marks.every(({ dark, faint }) => faint < 0.5 || dark > 0.1) &&
    // A faint mark could be a streak, which goes on outside its box.
    (Math.min(...darks) < 0.14 ? elsewhere.faint : elsewhere.dark) <
      20 * point ** 2 + 0.0005 * elsewhere.free;
  return { marked, isSure, coverage: Math.round(100 * Math.max(0, ...faints)) / 100 };
}

/** `columns` has the cells for 0 to 9 of each digit. Returns an empty text unless every digit is clear. */
export function readDigits(scan: Pixels, columns: readonly (readonly Box[])[]): string {
  const paper = paperLevel(scan, boxAround(columns.flat().flatMap(cornersOf)));
  const digits = columns.map((cells) => {
    const shares = cells.map((cell) =>
      shareDarker(scan, grow(cell, -0.27 * (cell.right - cell.left)), 0.72 * paper),
    );
    const sorted = shares.toSorted((one, other) => other - one);
    const [first = 0, second = 0] = sorted.map((share) => share - (sorted[5] ?? 0));
    if (first < 0.16) return " ";
    return first > 0.25 && second < 0.5 * first ? String(shares.indexOf(sorted[0] ?? 0)) : "?";
  });
  const number = digits.join("").trim();
  return /^\d+$/.test(number) ? number : "";
}
