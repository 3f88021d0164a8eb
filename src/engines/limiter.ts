/**
 * Limits how many tasks run and wait at the same time. Further tasks are told to try again later. People take turns, so
 * that one person's slow tasks don't hold up the others.
 */
import { type Clock, systemClock } from "#base/clock.ts";
import { tagOf } from "./caller.ts";
import { Busy } from "./errors.ts";
import { FairQueue, mayTakePlace } from "./fair-queue.ts";

export interface Limiter {
  /** Runs `work` when it's `owner`'s turn. */
  take<T>(owner: string, work: () => Promise<T>): Promise<T>;
}

export function createLimiter({
  atOnceMax,
  waitingMax,
  busy,
  ownMax = atOnceMax,
  waitMsMax,
  newestFirst = false,
  clock = systemClock,
}: {
  readonly atOnceMax: number;
  readonly waitingMax: number;
  /** What people are told if too many tasks wait. */
  readonly busy: string;
  /** How many of one owner's tasks run at a time. Whatever it is, the last free place is left for the others. */
  readonly ownMax?: number;
  /** By default, a task waits as long as it takes. */
  readonly waitMsMax?: number;
  /**
   * Runs an owner's newest task first. Use it if an owner is many people, such as an IP address, so that no one waits behind
   * another person's backlog.
   */
  readonly newestFirst?: boolean;
  readonly clock?: Clock;
}): Limiter {
  const waiting = new FairQueue<PromiseWithResolvers<void> & { readonly owner: string }>(waitingMax, {
    newestFirst,
  });
  const running: string[] = [];

  const tooBusy = () => new Busy(busy, { retryAfterMs: 5_000 });

  function mayStart(owner: string): boolean {
    const held = running.filter((each) => each === owner).length;
    return held < ownMax && mayTakePlace({ free: atOnceMax - running.length, held });
  }

  async function acquire(owner: string): Promise<void> {
    if (mayStart(owner)) {
      running.push(owner);
      return;
    }
    const place = { owner, ...Promise.withResolvers<void>() };
    waiting.push(owner, place)?.reject(tooBusy());
    const giveUp = () => {
      if (waiting.delete(owner, place)) place.reject(tooBusy());
    };
    await place.promise.finally(waitMsMax === undefined ? null : clock.after(waitMsMax, giveUp));
  }

  function release(owner: string): void {
    running.splice(running.indexOf(owner), 1);
    // A loop, because one release can start two tasks: that of an owner who needed two free places, and that of this owner, who
    // may now hold none.
    while (running.length < atOnceMax) {
      const next = waiting.shift(mayStart);
      if (next === null) return;
      running.push(next.owner);
      next.resolve();
    }
  }

  return {
    async take(caller, work) {
      const owner = tagOf(caller);
      await acquire(owner);
      try {
        return await work();
      } finally {
        release(owner);
      }
    },
  };
}
