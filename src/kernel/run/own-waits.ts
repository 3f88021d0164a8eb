/** Remembers when callers have waited because of their own calls. Only those waits can make their work late. */
import { LRUCache } from "lru-cache";
import { upToEntries } from "#base/cache-size.ts";
import type { Clock } from "#base/clock.ts";

/** In milliseconds UTC. */
interface Period {
  readonly from: number;
  readonly to: number;
}

/** Beyond this many for one caller, the two oldest periods become one. */
const periodsMax = 16;

export class OwnWaits {
  readonly #clock: Clock;
  /** By caller, in order and without overlaps. */
  readonly #periods = new LRUCache<string, readonly Period[]>(upToEntries(50_000));
  /** By caller: since when they have been waiting without a break, and how many of their calls are. */
  readonly #current = new Map<string, { readonly from: number; count: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves after `wait`, and records how long it took. Waits that overlap become one period. */
  async record(caller: string, wait: Promise<void>): Promise<void> {
    const current = this.#current.get(caller) ?? { from: this.#clock.now(), count: 0 };
    this.#current.set(caller, current);
    current.count++;
    await wait;
    if (--current.count > 0) return;
    const periods = this.#periodsOf(caller);
    const [first, second] = periods;
    if (periods.length > periodsMax && first && second) periods.splice(0, 2, { ...first, to: second.to });
    this.#periods.set(caller, periods);
    this.#current.delete(caller);
  }

  /** How many milliseconds the caller has waited since `at`, including a wait that hasn't ended. */
  msSince(caller: string, at: number): number {
    return this.#periodsOf(caller).reduce((ms, { from, to }) => ms + Math.max(0, to - Math.max(from, at)), 0);
  }

  #periodsOf(caller: string): Period[] {
    const current = this.#current.get(caller);
    const ended = this.#periods.get(caller) ?? [];
    return current === undefined ? [...ended] : [...ended, { from: current.from, to: this.#clock.now() }];
  }
}
