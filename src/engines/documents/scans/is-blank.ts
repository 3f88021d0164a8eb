/** Tells the empty back of a sheet from a page with a little writing. In doubt, it has writing. */
import type { Scan } from "./align.ts";
import { grayOf, imageOf, type Pixels } from "./pixels.ts";

/** The margin that is ignored, as a share of the width. Copiers leave shadows and holes there. */
const edgeShare = 0.04;
/** The size of the corners that are ignored, because they get folded and stapled. */
const cornerShare = 0.18;

/**
 * Counts the ink pixels that belong to strokes: those with more ink `away` pixels further on. Dust has none, and the streaks of a
 * dirty feeder are left out.
 */
function strokePixels(ink: Uint8Array, width: number, away: number): number {
  const [height, edge] = [ink.length / width, Math.ceil(edgeShare * width)];
  const aside = Math.round(0.7 * away);
  const inColumns = new Uint32Array(width);
  for (let at = 0; at < ink.length; at++)
    if (ink[at] === 1) inColumns[at % width] = (inColumns[at % width] ?? 0) + 1;
  const isStreak = (x: number) => inColumns.subarray(x - 2, x + 3).some((count) => count > height / 8);
  let count = 0;
  for (let x = edge; x < width - edge; x++) {
    if (isStreak(x)) continue;
    const skipped = Math.max(edge, Math.ceil(cornerShare * width) - Math.min(x, width - x));
    for (let at = skipped * width + x; at < (height - skipped) * width; at += width)
      if (
        ink[at] &&
        (ink[at + away] ||
          ink[at + away * width] ||
          ink[at + aside * (width + 1)] ||
          ink[at + aside * (width - 1)])
      )
        count++;
  }
  return count;
}

/**
 * Whether a scanned page has no writing. Light pencil is no darker than print that shows through from the back, so it's
 * recognized by its sharp lines.
 */
export async function isBlank(gray: Pixels, { fine }: Scan): Promise<boolean> {
  const dark = new Uint8Array(fine.values.length);
  for (let at = 0; at < dark.length; at++) dark[at] = (fine.values[at] ?? 0) > 45 ? 1 : 0;
  if (strokePixels(dark, fine.width, 4) >= 20) return false;
  const { data, width } = await grayOf(imageOf(gray).blur(0.6));
  const sharp = new Uint8Array(data.length);
  for (let at = 2 * width; at < data.length - 2 * width; at++) {
    const across = Math.min(data[at - 2] ?? 0, data[at + 2] ?? 0);
    const along = Math.min(data[at - 2 * width] ?? 0, data[at + 2 * width] ?? 0);
    sharp[at] = Math.max(across, along) - (data[at] ?? 0) > 7 ? 1 : 0;
  }
  return strokePixels(sharp, width, 7) < 25;
}
