/**
 * Lines up this node's commands for a queue of the store (`WriteOptions.queue`). Only the first waits in the database, so the
 * others hold no connection, and commands outside the queue don't wait behind them.
 */
import type { Clock } from "#base/clock.ts";
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";

/** After this long at the front, a command no longer holds up the next. */
export const frontMsMax = 2_000;

export class Turns {
  readonly #clock: Clock;
  /** By name: resolves when the last in that line has left it. */
  readonly #lines = new Map<string, Promise<void>>();
  /** By caller: resolves when their command that has a place is done. */
  readonly #callers = new Map<string, Promise<void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `work` after those in `line`. It calls `leave` once it has its turn in the store. A caller has one place at most, so
   * that no one can fill a line. Their further commands follow that one, so that a retry can't overtake what came in time.
   */
  async take<T>(line: string, caller: string, work: (leave: () => void) => Promise<T>): Promise<T> {
    const own = this.#callers.get(caller);
    if (own !== undefined) return own.then(() => work(() => {}));
    const done = Promise.withResolvers<void>();
    this.#callers.set(caller, done.promise);
    return this.#inLine(line, work).finally(() => {
      this.#callers.delete(caller);
      done.resolve();
    });
  }

  /** The store for background work, which can start many writes for one queue together. */
  linedUp(store: Store): Store {
    if (store.engine === "sqlite") return store;
    const write: Store["write"] = (work, options) =>
      options?.queue == null
        ? store.write(work, options)
        : this.#inLine(options.queue, (leave) =>
            store.write((tx) => {
              leave();
              return work(tx);
            }, options),
          );
    return withAccess(store, { read: (work, options) => store.read(work, options), write });
  }

  async #inLine<T>(line: string, work: (leave: () => void) => Promise<T>): Promise<T> {
    const before = this.#lines.get(line);
    const { promise: hasLeft, resolve: leave } = Promise.withResolvers<void>();
    this.#lines.set(line, hasLeft);
    await before;
    const cancel = this.#clock.after(frontMsMax, leave);
    try {
      return await work(leave);
    } finally {
      cancel();
      leave();
    }
  }
}
