/**
 * A loop of background work. It runs step after step while there is something to do, then waits for a signal or a
 * timer. Failures are reported and retried with growing delays. Only one step runs at a time.
 */

import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { asCaller, background } from "#engines/caller.ts";
import { DatabaseDown } from "#engines/errors.ts";
import { counter } from "#engines/telemetry/measurements.ts";
import { untraced } from "#engines/telemetry/spans.ts";

export interface WorkLoopOptions {
  readonly clock: Clock;
  /** Does part of the work. Returns when to look again, in milliseconds: 0 for now, Infinity for only after a signal. */
  readonly step: () => Promise<number>;
  /** Called after each failure, with the time until the next attempt. Not while the database is down. */
  readonly failed: (error: unknown, retryInMs: number) => void;
}

export interface WorkLoop {
  /** Starts the loop. From now on it also looks on its own. */
  start(): void;
  /** Signals that there may be something to do. Does nothing before the start. */
  wake(): void;
  /** The same, but the step can wait this long. It's never put off, so a flood of signals causes one step in that time. */
  lookWithin(delayMs: number): void;
  /** Runs until there is nothing more to do, or a step fails. If the loop wasn't started, nothing runs afterwards. */
  settle(): Promise<void>;
  /** Stops after the current step. */
  close(): Promise<void>;
}

const countFailure = counter(
  "background_failures_total",
  "Failed steps of schedules, subscribers and other loops. They are retried at least once a minute.",
);

const retryMsMin = 1_000;
export const retryMsMax = 60_000;
/** A loop that waits for a signal still looks this often, because the machine's clock can be set. */
export const restMsMax = minuteMs;

/** How long a loop can wait if it has no work before `instant` (milliseconds UTC), and a signal for anything new. */
export function restMsUntil(instant: number, clock: Clock, restMsMin: number): number {
  return Math.max(restMsMin, Math.min(instant - clock.now(), restMsMax));
}

export function createWorkLoop({ clock, step, failed }: WorkLoopOptions): WorkLoop {
  let running: Promise<void> | null = null;
  let woken = false;
  let isStarted = false;
  let closed = false;
  let failures = 0;
  let cancelTimer = (): void => {};
  /** When the next step starts at the latest, on the monotonic clock. */
  let nextAt = Infinity;

  function lookWithin(delayMs: number): void {
    const at = clock.monotonic() + delayMs;
    if (!isStarted || closed || at >= nextAt) return;
    cancelTimer();
    [nextAt, cancelTimer] = [at, clock.after(delayMs, run)];
  }

  function forgetTimer(): void {
    cancelTimer();
    nextAt = Infinity;
  }

  async function work(): Promise<void> {
    do {
      woken = false;
      forgetTimer();
      let delayMs: number;
      try {
        delayMs = await step();
        failures = 0;
      } catch (error) {
        delayMs = Math.min(retryMsMax, retryMsMin * 2 ** failures);
        failures += 1;
        if (!(error instanceof DatabaseDown)) {
          countFailure({});
          failed(error, delayMs);
        }
        // Signals also wait for the retry, so that a failing step doesn't run all the time.
        woken = false;
        forgetTimer();
      }
      if (delayMs === 0) woken = true;
      else if (!woken) lookWithin(delayMs);
    } while (woken && !closed);
  }

  function run(): void {
    woken = true;
    if (closed || running !== null) return;
    // Someone's command may have woken the loop, but the work isn't theirs.
    running = untraced(() => asCaller(background, work)).finally(() => {
      running = null;
      // A signal can come between the last step and this.
      if (woken) run();
    });
  }

  return {
    start() {
      isStarted = true;
      run();
    },
    wake() {
      if (!isStarted) return;
      // After a failure, only the timer tries again.
      if (failures === 0 || running !== null) run();
    },
    lookWithin(delayMs) {
      if (failures === 0 || running !== null) lookWithin(delayMs);
    },
    async settle() {
      run();
      while (running !== null) await running;
    },
    async close() {
      closed = true;
      cancelTimer();
      await running;
    },
  };
}
