/** The time, as a port that tests and the simulator can control. */

import { type EarliestArrival, watchPauses } from "./pauses.ts";

export interface Clock {
  /** Milliseconds since the Unix epoch, UTC. Can jump when the machine's clock is set. */
  now(): number;
  /** Milliseconds from any start. Never goes back. For measuring durations. */
  monotonic(): number;
  /** Calls `action` once after `delayMs`. Returns a function that cancels it. Never keeps the process running. */
  after(delayMs: number, action: () => void): () => void;
  /** The CPU time that this thread has used, in milliseconds. Missing if time is simulated. */
  threadCpuMs?(): number;
  /** Starts to notice when this process is frozen. Missing if time is simulated. */
  watchPauses?(): EarliestArrival;
}

/** Created on first use, because it starts a timer that only processes that answer requests need. */
let earliestArrival: EarliestArrival | undefined;

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  after(delayMs, action) {
    const timer = setTimeout(action, delayMs);
    timer.unref();
    return () => clearTimeout(timer);
  },
  threadCpuMs() {
    const { user, system } = process.threadCpuUsage();
    return (user + system) / 1_000;
  },
  watchPauses() {
    earliestArrival ??= watchPauses(systemClock);
    return earliestArrival;
  },
};

/** A clock that only moves when told to. `advance` runs everything that becomes due, in order. */
export class ManualClock implements Clock {
  #now: number;
  #timers: { at: number; action: () => void }[] = [];

  constructor(startMs = 1_767_225_600_000) {
    this.#now = startMs;
  }

  now(): number {
    return this.#now;
  }

  monotonic(): number {
    return this.#now;
  }

  after(delayMs: number, action: () => void): () => void {
    const timer = { at: this.#now + delayMs, action };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((each) => each !== timer);
    };
  }

  /** As if the machine had slept: a timer that repeats runs only once, which makes long times much quicker. */
  skipTo(now: number): void {
    this.#now = Math.max(this.#now, now);
    this.advance(0);
  }

  advance(durationMs: number): void {
    const end = this.#now + durationMs;
    for (;;) {
      const due = this.#timers.filter((each) => each.at <= end).sort((a, b) => a.at - b.at)[0];
      if (due === undefined) break;
      this.#timers = this.#timers.filter((each) => each !== due);
      this.#now = Math.max(this.#now, due.at);
      due.action();
    }
    this.#now = end;
  }
}
