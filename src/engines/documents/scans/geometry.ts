/** Rectangles and affine maps in the plane, with y going down. */
import { z } from "zod";

export const Box = z
  .object({ left: z.number(), top: z.number(), right: z.number(), bottom: z.number() })
  .meta({ id: "PageBox", description: "A rectangle in points, from the top left of the blank exam's page." });
export type Box = z.output<typeof Box>;

export type Point = readonly [x: number, y: number];

/** Takes (x, y) to (a·x + b·y + x₀, c·x + d·y + y₀). */
export const Affine = z.object({
  a: z.number(),
  b: z.number(),
  c: z.number(),
  d: z.number(),
  x: z.number(),
  y: z.number(),
});
export type Affine = z.output<typeof Affine>;

export const apply = ({ a, b, c, d, x, y }: Affine, [px, py]: Point): Point => [
  a * px + b * py + x,
  c * px + d * py + y,
];

export const scaling = (scale: number, x = 0, y = 0): Affine => ({ a: scale, b: 0, c: 0, d: scale, x, y });

/** First `inner`, then `outer`. */
export function compose(outer: Affine, inner: Affine): Affine {
  const [x, y] = apply(outer, [inner.x, inner.y]);
  return {
    a: outer.a * inner.a + outer.b * inner.c,
    b: outer.a * inner.b + outer.b * inner.d,
    c: outer.c * inner.a + outer.d * inner.c,
    d: outer.c * inner.b + outer.d * inner.d,
    x,
    y,
  };
}

export function invert({ a, b, c, d, x, y }: Affine): Affine {
  const size = a * d - b * c;
  const linear = { a: d / size, b: -b / size, c: -c / size, d: a / size, x: 0, y: 0 };
  return compose(linear, scaling(1, -x, -y));
}

/** Turns by `angle` in radians and scales, so that `from` lands on `to`. */
export function turning(angle: number, scale: number, from: Point, to: Point): Affine {
  const [cos, sin] = [scale * Math.cos(angle), scale * Math.sin(angle)];
  return compose({ a: cos, b: -sin, c: sin, d: cos, x: to[0], y: to[1] }, scaling(1, -from[0], -from[1]));
}

export function centerOf(points: readonly Point[]): Point {
  const mean = (axis: 0 | 1) => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
  return [mean(0), mean(1)];
}

/** The turn, scale and shift that take `from` closest to `to`, by least squares (Umeyama 1991). */
export function fitSimilarity(from: readonly Point[], to: readonly Point[]): Affine {
  const [start, end] = [centerOf(from), centerOf(to)];
  let [dot, cross, size] = [0, 0, 0];
  for (const [at, point] of from.entries()) {
    const [x, y] = [point[0] - start[0], point[1] - start[1]];
    const [u, v] = [(to[at]?.[0] ?? 0) - end[0], (to[at]?.[1] ?? 0) - end[1]];
    dot += x * u + y * v;
    cross += x * v - y * u;
    size += x * x + y * y;
  }
  return turning(Math.atan2(cross, dot), Math.hypot(dot, cross) / size, start, end);
}

/** The map that takes three points exactly to three others. */
export function fitAffine(from: readonly Point[], to: readonly Point[]): Affine {
  const spanned = ([[x, y] = [0, 0], one = [0, 0], other = [0, 0]]: readonly Point[]): Affine => ({
    a: one[0] - x,
    b: other[0] - x,
    c: one[1] - y,
    d: other[1] - y,
    x,
    y,
  });
  return compose(spanned(to), invert(spanned(from)));
}

/** Clockwise from the top left. */
export const cornersOf = ({ left, top, right, bottom }: Box): Point[] => [
  [left, top],
  [right, top],
  [right, bottom],
  [left, bottom],
];

export function boxAround(points: readonly Point[]): Box {
  // A drawing can have more points than a call can have arguments.
  const least = (axis: 0 | 1) => points.reduce((min, point) => Math.min(min, point[axis]), Infinity);
  const most = (axis: 0 | 1) => points.reduce((max, point) => Math.max(max, point[axis]), -Infinity);
  return { left: least(0), top: least(1), right: most(0), bottom: most(1) };
}

/** The smallest box around where `box` lands. */
export const mapBox = (map: Affine, box: Box): Box =>
  boxAround(cornersOf(box).map((each) => apply(map, each)));

/** A negative `by` shrinks it. */
export const grow = ({ left, top, right, bottom }: Box, by: number): Box => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
});
