/**
 * Limits how many tasks run and wait at the same time. Further tasks are told to try again later. People take turns, so
 * that one person's slow tasks don't hold up the others.
 */
import { Unavailable } from "./errors.ts";
import { FairQueue } from "./fair-queue.ts";

export interface Limiter {
  /** Runs `work` when it's `owner`'s turn. */
  take<T>(owner: string, work: () => Promise<T>): Promise<T>;
}

export function createLimiter({
  atOnceMax,
  waitingMax,
  busy,
  ownMax = Math.max(1, atOnceMax - 1),
}: {
  readonly atOnceMax: number;
  readonly waitingMax: number;
  /** What people are told if too many tasks wait. */
  readonly busy: string;
  /** How many of one owner's tasks run at a time. By default, one place is left for the others. */
  readonly ownMax?: number;
}): Limiter {
  const waiting = new FairQueue<PromiseWithResolvers<void> & { readonly owner: string }>(waitingMax);
  const running: string[] = [];

  const mayStart = (owner: string) =>
    running.length < atOnceMax && running.filter((each) => each === owner).length < ownMax;

  async function acquire(owner: string): Promise<void> {
    if (mayStart(owner)) {
      running.push(owner);
      return;
    }
    const place = { owner, ...Promise.withResolvers<void>() };
    waiting.push(owner, place)?.reject(new Unavailable(busy, { retryAfterMs: 5_000 }));
    await place.promise;
  }

  function release(owner: string): void {
    running.splice(running.indexOf(owner), 1);
    const next = waiting.shift(mayStart);
    if (next === null) return;
    running.push(next.owner);
    next.resolve();
  }

  return {
    async take(owner, work) {
      await acquire(owner);
      try {
        return await work();
      } finally {
        release(owner);
      }
    },
  };
}
