/**
 * Counts requests for the rate limits. The processes of a node tell each other what they have counted, so that a limit
 * applies to the whole node without any request waiting for another process.
 */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";

export const windowMs = 60_000;
/** How many sessions and addresses are remembered. */
const callersMax = 40_000;

/** The number of requests by caller. */
export type Counted = ReadonlyMap<string, number>;

export interface RequestCounts {
  /** Counts a request. Returns the caller's total in this window, and the milliseconds until it ends. */
  count(caller: string): { readonly current: number; readonly ttl: number };
  /** What this process has counted since the last call. */
  take(): Counted;
  /** Adds what another process has counted. */
  add(counted: Counted): void;
}

/** Each caller's window starts with their first request. */
export function createRequestCounts(clock: Clock): RequestCounts {
  const windows = new LRUCache<string, { current: number; readonly endsAt: number }>({ max: callersMax });
  /** Null until someone takes it, so that it doesn't grow in a single process. */
  let fresh: Map<string, number> | null = null;

  function raise(caller: string, by: number) {
    const now = Math.floor(clock.monotonic());
    let window = windows.get(caller);
    if (window === undefined || window.endsAt <= now) {
      window = { current: 0, endsAt: now + windowMs };
      windows.set(caller, window);
    }
    window.current += by;
    return { current: window.current, ttl: window.endsAt - now };
  }
  return {
    count(caller) {
      if (fresh !== null && fresh.size < callersMax) fresh.set(caller, (fresh.get(caller) ?? 0) + 1);
      return raise(caller, 1);
    },
    take() {
      const taken = fresh ?? new Map();
      fresh = new Map();
      return taken;
    },
    add(counted) {
      for (const [caller, requests] of counted) raise(caller, requests);
    },
  };
}
