/**
 * Scheduled work, such as trimming: some runs once in the cluster, on the leader, and some on each node for its own
 * files. With PostgreSQL every node does all of it, so each part must be safe to repeat, and small enough that commands
 * don't wait.
 */
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { Store } from "#engines/store/port.ts";
import type { Log } from "../declare/log.ts";
import { createWorkLoop, type WorkLoop } from "../run/work-loop.ts";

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

/** After this long without a commit, frequent schedules doze: they run together and less often, until the next commit. */
export const dozing = { afterMs: 10_000, everyMs: 5_000 };

export function createSchedules({
  schedules,
  store,
  clock,
  log,
}: {
  readonly schedules: readonly Schedule[];
  readonly store: Pick<Store, "onCommit">;
  readonly clock: Clock;
  readonly log: Log;
}): Schedules {
  let commits = 0;
  const dozers = new Set<WorkLoop>();
  const stopListening = store.onCommit(() => {
    commits++;
    const woken = [...dozers];
    dozers.clear();
    for (const loop of woken) loop.wake();
  });
  const loops = schedules.map(({ name, everyMs, run }) => {
    assert(everyMs > 0, `the schedule ${name} rests between its runs`);
    const quiet = { commits, ms: 0 };
    const loop: WorkLoop = createWorkLoop({
      clock,
      step: async () => {
        const next = await run(clock.now());
        if (next !== false || quiet.commits !== commits) Object.assign(quiet, { commits, ms: 0 });
        if (next !== false) return next === true ? 0 : next;
        quiet.ms += everyMs;
        if (quiet.ms <= dozing.afterMs || everyMs > dozing.everyMs) return everyMs;
        dozers.add(loop);
        // Timers can come a moment early, so this rounds.
        const now = clock.monotonic();
        return (Math.round(now / dozing.everyMs) + 1) * dozing.everyMs - now;
      },
      failed: (error, retryInMs) =>
        log("error", "a schedule failed", { schedule: name, retryInMs, err: error }),
    });
    return loop;
  });
  return {
    start() {
      for (const loop of loops) loop.start();
    },
    async settle() {
      await Promise.all(loops.map((loop) => loop.settle()));
    },
    async close() {
      stopListening();
      await Promise.all(loops.map((loop) => loop.close()));
    },
  };
}
