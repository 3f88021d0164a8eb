/** The shapes of a PDF page. pdf.js writes a path as one list: each command, followed by its coordinates. */

/** In points from the top left corner. */
export type Box = readonly [left: number, top: number, right: number, bottom: number];
type Point = readonly [x: number, y: number];
/** A straight line, from its left end to its right end. */
export type Segment = readonly [from: Point, to: Point];

/** A path that is painted. */
export interface Shape {
  readonly box: Box;
  /** Whether much of it is curved or slanted, unlike a box with rounded corners. */
  readonly isBent: boolean;
}

/** For move, line, cubic curve, quadratic curve and close. */
const pointCounts = [1, 1, 3, 2, 0];
/** Five corners with three numbers each, and the end. */
const rectangleLengthMax = 16;

export function pointAt(
  [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: readonly number[],
  x: number,
  y: number,
): [number, number] {
  return [a * x + c * y + e, b * x + d * y + f];
}

export const contains = (box: Box, [x, y]: Point) => x >= box[0] && y >= box[1] && x <= box[2] && y <= box[3];

export const overlaps = (one: Box, other: Box) =>
  one[0] <= other[2] && other[0] <= one[2] && one[1] <= other[3] && other[1] <= one[3];

/** The box around some points, with a margin. */
export function boxAround(points: readonly Point[], margin = 0): Box {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  return [
    Math.min(...xs) - margin,
    Math.min(...ys) - margin,
    Math.max(...xs) + margin,
    Math.max(...ys) + margin,
  ];
}

/** The points of each line and curve of a path. */
export function segmentsOf(path: Float32Array): Point[][] {
  const segments: Point[][] = [];
  let start: Point = [0, 0];
  let last = start;
  for (let at = 0; at < path.length;) {
    const command = path[at++] ?? 0;
    const points: Point[] = [];
    while (points.length < (pointCounts[command] ?? 0)) points.push([path[at++] ?? 0, path[at++] ?? 0]);
    if (command === 0) start = points[0] ?? start;
    else segments.push([last, ...(points.length > 0 ? points : [start])]);
    last = points.at(-1) ?? start;
  }
  return segments;
}

/** Whether a third of a path's length is curved or slanted. */
export function isBent(path: Float32Array): boolean {
  let [bent, all] = [0, 0];
  for (const points of segmentsOf(path)) {
    const [left, top, right, bottom] = boxAround(points);
    const length = Math.hypot(right - left, bottom - top);
    all += length;
    if (Math.min(right - left, bottom - top) > 0.05 * length) bent += length;
  }
  return bent > all / 3;
}

/** Whether a path goes once around its own box. */
export function isRectangle(path: Float32Array, bounds: Box): boolean {
  if (path.length > rectangleLengthMax) return false;
  const sides = segmentsOf(path);
  const isUpright = ([from, to, bend]: Point[]) => !bend && (from?.[0] === to?.[0] || from?.[1] === to?.[1]);
  const corners = new Set(sides.flat().map(String));
  return (
    corners.size === 4 && sides.every(isUpright) && sides.flat(2).every((value) => bounds.includes(value))
  );
}

/** Whether a box is a thin line, across or down the page. */
export function isRule([left, top, right, bottom]: Box): boolean {
  const sides = [right - left, bottom - top];
  return Math.min(...sides) >= 0 && Math.min(...sides) < 2.5 && Math.max(...sides) >= 2.5;
}
