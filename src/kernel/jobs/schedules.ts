/**
 * Scheduled work, such as trimming: some runs once in the cluster, on the leader, and some on each node for its own
 * files. With PostgreSQL every node does all of it, so each part must be safe to repeat, and small enough that commands
 * don't wait.
 */
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { Log } from "../declare/log.ts";
import { createWorkLoop } from "../run/work-loop.ts";

export interface Schedule {
  readonly name: string;
  /** How long to wait when there is nothing more to do. */
  readonly everyMs: number;
  /** Does part of the work. Returns true if there is more to do now, or a number of milliseconds to wait. */
  readonly run: (now: number) => Promise<boolean | number>;
}

export interface Schedules {
  /** Runs each schedule now, and then repeatedly. */
  start(): void;
  /** Runs each schedule until there is nothing more to do. */
  settle(): Promise<void>;
  close(): Promise<void>;
}

export function createSchedules({
  schedules,
  clock,
  log,
}: {
  readonly schedules: readonly Schedule[];
  readonly clock: Clock;
  readonly log: Log;
}): Schedules {
  const loops = schedules.map(({ name, everyMs, run }) => {
    assert(everyMs > 0, `the schedule ${name} rests between its runs`);
    return createWorkLoop({
      clock,
      step: async () => {
        const next = await run(clock.now());
        if (typeof next === "number") return next;
        return next ? 0 : everyMs;
      },
      failed: (error, retryInMs) =>
        log("error", "a schedule failed", { schedule: name, retryInMs, err: error }),
    });
  });
  return {
    start() {
      for (const loop of loops) loop.start();
    },
    async settle() {
      await Promise.all(loops.map((loop) => loop.settle()));
    },
    async close() {
      await Promise.all(loops.map((loop) => loop.close()));
    },
  };
}
