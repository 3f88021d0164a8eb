/** The one rule for points whose maximum changes (docs/teach/grades.md, "A new maximum"). Points are whole hundredths. */

// The tiny addend keeps an exact half from rounding down.
const pointsAt = (share: number, hundredthsMax: number) => Math.round(share * hundredthsMax + 1e-9);

/** The maximum before and after a change. */
export type Maxima = readonly [earlier: number, next: number];

/** Whether a change of the maximum scales anything. Extra credit has no maximum. */
export const isScalable = ([earlier, next]: Maxima) => earlier !== next && earlier > 0 && next > 0;

/**
 * Points for a new maximum, with their unrounded share of it. Store that share and pass it as `storedShare` next time, so that
 * changing the maximum back loses nothing. Points that were given out of 0 stay as they are, and have no share.
 */
export function scaleExactly(
  hundredths: number,
  [earlier, next]: Maxima,
  storedShare: number | null = null,
): { readonly hundredths: number; readonly share: number | null } {
  // A stored share that doesn't fit is from before someone changed the points.
  const isCurrent = storedShare !== null && pointsAt(storedShare, earlier) === hundredths;
  if (!isCurrent && earlier === 0) return { hundredths, share: null };
  const share = isCurrent ? storedShare : hundredths / earlier;
  return { hundredths: pointsAt(share, next), share };
}
