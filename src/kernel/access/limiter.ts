/**
 * Counts attempts to slow down guessing. The counts are in memory, in a cluster on the leader, where all commands run.
 * Nodes on PostgreSQL share them (`shared-limiter.ts`). Saving them would cost a write for every guess, and losing them
 * in a restart only gives an attacker one more round.
 */
import { assert } from "#base/assert.ts";
import type { AttemptLimiter } from "../declare/services.ts";

/** The highest `attemptsMax` of a limit, because only this many times are remembered per key. */
export const attemptsPerKeyMax = 100;
const keysMaxDefault = 20_000;

/**
 * Creates a limiter that remembers the last `keysMax` keys. To push out a key, an attacker needs that many attempts
 * with other keys. Callers also limit by address, so this needs many machines.
 */
export function createAttemptLimiter({ keysMax = keysMaxDefault } = {}): AttemptLimiter {
  // A Map keeps the order of insertion, so the first key was counted longest ago.
  const timesByKey = new Map<string, { readonly at: number; readonly countedAt: number }[]>();

  return {
    wait(key, { attemptsMax, windowMs }, now) {
      assert(
        attemptsMax >= 1 && attemptsMax <= attemptsPerKeyMax,
        "a limit is between 1 and attemptsPerKeyMax",
      );
      // Only the last `attemptsMax` count. When the oldest of them leaves the window, another attempt is allowed.
      const oldest = timesByKey.get(key)?.at(-attemptsMax)?.at;
      if (oldest === undefined || oldest + windowMs <= now) return null;
      return oldest + windowMs - now;
    },

    count(key, now) {
      const times = timesByKey.get(key) ?? [];
      timesByKey.delete(key);
      timesByKey.set(key, times);
      // Keeps the times in order, even if the clock was set back, or another node's is ahead.
      times.push({ at: Math.max(now, times.at(-1)?.at ?? now), countedAt: now });
      if (times.length > attemptsPerKeyMax) times.shift();
      if (timesByKey.size > keysMax) {
        const [oldestKey] = timesByKey.keys();
        if (oldestKey !== undefined) timesByKey.delete(oldestKey);
      }
    },

    takeBack(key, countedAt) {
      const times = timesByKey.get(key);
      const index = times?.findLastIndex((time) => time.countedAt === countedAt) ?? -1;
      if (times === undefined || index < 0) return;
      times.splice(index, 1);
      if (times.length === 0) timesByKey.delete(key);
    },

    forget(key) {
      timesByKey.delete(key);
    },
  };
}
