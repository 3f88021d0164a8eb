/** A rate limit whose whole state is one number, so that a room can keep it. */

/** A token bucket. */
export interface Rate {
  readonly burst: number;
  readonly everyMs: number;
}

/**
 * Takes a token from a bucket that is full again at `fullAt`, and returns its new `fullAt`. Null if it's empty. This is
 * the generic cell rate algorithm (ITU-T I.371).
 */
export function takeToken(fullAt: number, { burst, everyMs }: Rate, now: number): number | null {
  const next = Math.max(fullAt, now) + everyMs;
  return next - now > burst * everyMs ? null : next;
}
