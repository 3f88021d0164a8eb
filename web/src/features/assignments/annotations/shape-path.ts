/** How shapes look, on screen and in the downloaded copy. */
import { type Point, pairs, type Shape } from "./annotation.ts";

/** The outline of a highlight or drawing as an SVG path. Empty for a comment, which only has its number. */
export function shapePath(kind: Shape["kind"], points: readonly Point[]): string {
  if (kind === "comment") return "";
  if (kind === "drawing") return points.map(([x, y], at) => `${at === 0 ? "M" : "L"} ${x} ${y}`).join(" ");
  return pairs(points)
    .map(([[left, top], [right, bottom]]) => `M ${left} ${top} H ${right} V ${bottom} H ${left} Z`)
    .join(" ");
}

/** The center of a shape's number: on a comment's point, and otherwise in the margin, where it covers no words. */
export function numberPosition(kind: Shape["kind"], points: readonly Point[], radius: number): Point {
  const [x, y] = points[0] ?? [0, 0];
  if (kind === "comment") return [Math.max(radius, x), Math.max(radius, y)];
  return [radius * 1.2, Math.max(radius, kind === "highlight" ? y + radius : y)];
}
