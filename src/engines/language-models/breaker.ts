/** A circuit breaker (Nygard, Release It!): after a server has failed repeatedly, calls fail immediately for a while. */
import type { Clock } from "#base/clock.ts";
import { type FailureKind, ModelFailure } from "./port.ts";

/** How long calls are refused before one of them tries again. */
export const pauseMs = 15_000;
/** How many calls in a row have to fail. */
export const failuresMax = 3;

const outages: readonly FailureKind[] = [
  "down",
  "slow",
  "rate_limited",
  "unauthorized",
  "no_credit",
  "no_model",
];

/** Whether the server is at fault. Other failures can be caused by one request, which must not lock out everyone. */
export function isOutage({ kind }: ModelFailure): boolean {
  return outages.includes(kind);
}

export class Breaker {
  readonly #onOutage: (failure: ModelFailure) => void;
  readonly #clock: Clock;
  #outage: { readonly failure: ModelFailure; readonly until: number } | null = null;
  #isTrying = false;
  #successes = 0;
  #failures = 0;

  constructor(clock: Clock, onOutage = (_failure: ModelFailure) => {}) {
    this.#onOutage = onOutage;
    this.#clock = clock;
  }

  /** Why a call would be refused now, or null. */
  get failure(): ModelFailure | null {
    if (this.#outage === null) return null;
    return this.#isTrying || this.#clock.monotonic() < this.#outage.until ? this.#outage.failure : null;
  }

  /** Starts a call, or throws. Call the result when it ends, with its error if it has one. */
  enter(): (error: unknown) => void {
    if (this.failure !== null) throw this.failure;
    const isTrial = this.#outage !== null;
    if (isTrial) this.#isTrying = true;
    const successes = this.#successes;
    return (error) => {
      if (isTrial) this.#isTrying = false;
      if (!(error instanceof ModelFailure) || !isOutage(error)) return;
      // A server that answered others in the meantime is only busy.
      if (error.kind === "slow" && this.#successes > successes) return;
      if (++this.#failures < failuresMax) return;
      if (this.#outage === null) this.#onOutage(error);
      this.#outage = { failure: error, until: this.#clock.monotonic() + pauseMs };
    };
  }

  /** The server has started to answer a call. */
  succeeded(): void {
    this.#outage = null;
    this.#isTrying = false;
    this.#failures = 0;
    this.#successes++;
  }
}
