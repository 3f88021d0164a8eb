/**
 * Lines up this node's commands for a queue of the store (`WriteOptions.queue`). Only the first waits in the database, so the
 * others hold no connection, and commands outside the queue don't wait behind them.
 */
import type { Clock } from "#base/clock.ts";
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";

/** After this long at the front, a command no longer holds up the next. */
export const frontMsMax = 2_000;
/**
 * After this long in a line, a command runs without its turn. It may then conflict and start again. But a queue is only as fast as
 * one transaction after the other, and if commands kept arriving faster than that, the wait would grow without end.
 */
export const lineMsMax = 1_000;

/** Lets the next in line go to the front. */
type Leave = () => void;

export class Turns {
  readonly #clock: Clock;
  /** By name: resolves when everyone in that line has left it. */
  readonly #lines = new Map<string, Promise<void>>();
  /** By caller: resolves when their command that has a place is done. */
  readonly #callers = new Map<string, Promise<void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `work` after those in `line`. It calls `leave` once it has its turn in the store, or gets null if the line was too long.
   * A caller has one place at most, so that no one can fill a line. Their further commands follow that one, so that a retry
   * can't overtake what came in time.
   */
  async take<T>(line: string, caller: string, work: (leave: Leave | null) => Promise<T>): Promise<T> {
    const own = this.#callers.get(caller);
    if (own !== undefined) return own.then(() => work(() => {}));
    const done = Promise.withResolvers<void>();
    this.#callers.set(caller, done.promise);
    const { atFront, leave } = this.#join(line);
    const tooLong = Promise.withResolvers<null>();
    const cancel = this.#clock.after(lineMsMax, () => {
      leave();
      tooLong.resolve(null);
    });
    try {
      return await work(await Promise.race([atFront.then(() => leave), tooLong.promise]).finally(cancel));
    } finally {
      leave();
      this.#callers.delete(caller);
      done.resolve();
    }
  }

  /** The store for background work, which can start many writes for one queue together. */
  linedUp(store: Store): Store {
    if (store.engine === "sqlite") return store;
    const write: Store["write"] = async (work, options) => {
      if (options?.queue == null) return store.write(work, options);
      const { atFront, leave } = this.#join(options.queue);
      await atFront;
      const inTurn: typeof work = (tx) => {
        leave();
        return work(tx);
      };
      return store.write(inTurn, options).finally(leave);
    };
    return withAccess(store, { read: (work, options) => store.read(work, options), write });
  }

  #join(line: string): { readonly atFront: Promise<void>; readonly leave: Leave } {
    const atFront = this.#lines.get(line) ?? Promise.resolve();
    const { promise: hasLeft, resolve: leave } = Promise.withResolvers<void>();
    this.#lines.set(
      line,
      atFront.then(() => hasLeft.finally(this.#clock.after(frontMsMax, leave))),
    );
    return { atFront, leave };
  }
}
