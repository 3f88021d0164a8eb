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

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves after `wait`, and records how long it took. */
  async record(caller: string, wait: Promise<void>): Promise<void> {
    const beganAt = this.#clock.now();
    await wait;
    const known = this.#periods.get(caller) ?? [];
    const from = Math.min(beganAt, known.find(({ to }) => to >= beganAt)?.from ?? beganAt);
    const periods = [...known.filter(({ to }) => to < beganAt), { from, to: this.#clock.now() }];
    const [first, second] = periods;
    if (periods.length > periodsMax && first && second) periods.splice(0, 2, { ...first, to: second.to });
    this.#periods.set(caller, periods);
  }

  /** How many milliseconds the caller has waited since `at`. Waits that overlap count once. */
  msSince(caller: string, at: number): number {
    const periods = this.#periods.get(caller) ?? [];
    return periods.reduce((ms, { from, to }) => ms + Math.max(0, to - Math.max(from, at)), 0);
  }
}
