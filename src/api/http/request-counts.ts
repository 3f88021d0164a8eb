/**
 * Counts requests for the rate limits. The processes of a node tell each other what they have counted, so that a limit
 * applies to the whole node without any request waiting for another process. Nodes on PostgreSQL do the same
 * over the bus, but only about busy callers, who are the only ones that can reach a limit.
 */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import { type Bus, everyNode, nodeOf } from "#engines/bus/port.ts";

export const windowMs = 60_000;
/** How many sessions and addresses are remembered. */
const callersMax = 40_000;
/** A process tells other nodes after this many requests of a caller. So each process adds less than this to a limit. */
export const sharedBatch = 25;
const requestsTopic = everyNode("requests");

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

/** Each caller's window starts with their first request. With a bus, other nodes' requests count too, while it works. */
export function createRequestCounts(clock: Clock, bus: Bus | null = null): RequestCounts {
  const windows = new LRUCache<string, { current: number; own: number; readonly endsAt: number }>({
    max: callersMax,
  });
  /** The counts since the last `take`. Null until the first `take`, so that the map doesn't grow on a node with only one process. */
  let fresh: Map<string, number> | null = null;

  function raise(caller: string, by: number) {
    const now = Math.floor(clock.monotonic());
    let window = windows.get(caller);
    if (window === undefined || window.endsAt <= now) {
      window = { current: 0, own: 0, endsAt: now + windowMs };
      windows.set(caller, window);
    }
    window.current += by;
    return { window, ttl: window.endsAt - now };
  }
  bus?.listen(requestsTopic, (caller, from) => {
    if (nodeOf(from) !== bus.node) raise(caller as string, sharedBatch);
  });
  return {
    count(caller) {
      if (fresh !== null && fresh.size < callersMax) fresh.set(caller, (fresh.get(caller) ?? 0) + 1);
      const { window, ttl } = raise(caller, 1);
      if (++window.own % sharedBatch === 0) bus?.send(`${bus.node}/requests`, requestsTopic, caller);
      return { current: window.current, ttl };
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
