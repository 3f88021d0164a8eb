/** The geometry of hotspots. */

/** Shares of the image's width and height, from its top left. */
interface Point {
  readonly x: number;
  readonly y: number;
}

interface Region {
  readonly shape: "rectangle" | "ellipse" | "polygon";
  /** A polygon's corners, or two opposite corners of the shape's box. */
  readonly points: readonly Point[];
}

function boxOf({ points }: Region) {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
}

/** Whether the point is inside. For polygons by the even-odd rule. */
export function contains(region: Region, { x, y }: Point): boolean {
  if (region.shape === "polygon") return crossings(region, y).filter((at) => at > x).length % 2 === 1;
  const { left, right, top, bottom } = boxOf(region);
  if (region.shape === "rectangle") return x >= left && x <= right && y >= top && y <= bottom;
  return Math.hypot((2 * x - left - right) / (right - left), (2 * y - top - bottom) / (bottom - top)) <= 1;
}

/** Where a polygon's edges cross a horizontal line, from left to right. */
function crossings({ points }: Region, y: number): number[] {
  return points
    .flatMap((to, at) => {
      const from = points.at(at - 1) ?? to;
      return from.y > y === to.y > y ? [] : [from.x + ((y - from.y) * (to.x - from.x)) / (to.y - from.y)];
    })
    .sort((one, other) => one - other);
}

/** A point well inside, or undefined if the region has no area. */
export function pointIn(region: Region): Point | undefined {
  const { left, right, top, bottom } = boxOf(region);
  const y = (top + bottom) / 2;
  const [from = 0, to = 0] = region.shape === "polygon" ? crossings(region, y) : [left, right];
  return to > from && bottom > top ? { x: (from + to) / 2, y } : undefined;
}

/** The regions that students can choose by label. None, if the list would give the answer away. */
export function listedRegions<Listed extends { readonly label: string; readonly credit: number }>(
  regions: readonly Listed[],
): readonly Listed[] {
  const isFair =
    regions.every(({ label }) => label.trim() !== "") && regions.some(({ credit }) => credit <= 0);
  return isFair ? regions : [];
}
