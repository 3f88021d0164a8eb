/**
 * Lets commands take turns on this node. PostgreSQL notices conflicts by index page, so when a class starts a quiz, nearly
 * every attempt would fail once or twice, although each has its own rows. Turns only save that work: transactions stay
 * serializable, so no one has to wait for long.
 */
import type { Clock } from "#base/clock.ts";

/** After this, a command runs whether it's its turn or not. */
export const waitMsMax = 8_000;

export class Turns {
  readonly #clock: Clock;
  /** By name: resolves when the last in that line is done. */
  readonly #lines = new Map<string, Promise<unknown>>();
  readonly #callers = new Set<string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Runs `work` after those in `line`. A caller has one place at most, so that no one can fill a line. */
  async take<T>(line: string, caller: string, work: () => Promise<T>): Promise<T> {
    if (this.#callers.has(caller)) return work();
    const [turn, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const cancel = this.#clock.after(waitMsMax, turn.resolve);
    void Promise.resolve(this.#lines.get(line)).then(() => turn.resolve());
    this.#lines.set(line, done.promise);
    this.#callers.add(caller);
    try {
      await turn.promise;
      return await work();
    } finally {
      cancel();
      this.#callers.delete(caller);
      done.resolve();
    }
  }
}
