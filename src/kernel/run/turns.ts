/**
 * Lines up this node's commands for a queue of the store (`WriteOptions.queue`). Only the first waits in the database, so the
 * others hold no connection, and commands outside the queue don't wait behind them.
 */
import type { Clock } from "#base/clock.ts";

/** After this long at the front, a command no longer holds up the next. */
export const frontMsMax = 2_000;

export class Turns {
  readonly #clock: Clock;
  /** By name: resolves when the last in that line has left it. */
  readonly #lines = new Map<string, Promise<void>>();
  readonly #callers = new Set<string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `work` after those in `line`. It calls `leave` once it has its turn in the store. A caller has one place at most, so
   * that no one can fill a line.
   */
  async take<T>(line: string, caller: string, work: (leave: () => void) => Promise<T>): Promise<T> {
    if (this.#callers.has(caller)) return work(() => {});
    const before = this.#lines.get(line);
    const { promise: hasLeft, resolve: leave } = Promise.withResolvers<void>();
    this.#lines.set(line, hasLeft);
    this.#callers.add(caller);
    await before;
    const cancel = this.#clock.after(frontMsMax, leave);
    try {
      return await work(leave);
    } finally {
      cancel();
      this.#callers.delete(caller);
      leave();
    }
  }
}
