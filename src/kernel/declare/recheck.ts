/** For the `recheckMs` of reads whose answer changes at known times. */

/** The time until the next of `moments`. Null if all have passed. */
export function msUntilNext(moments: readonly (number | null)[], now: number): number | null {
  const next = moments.reduce<number>(
    (first, at) => (at !== null && at > now ? Math.min(first, at) : first),
    Infinity,
  );
  return next === Infinity ? null : next - now;
}
