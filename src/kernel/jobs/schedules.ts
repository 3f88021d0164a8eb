/**
 * Scheduled work, such as trimming: some runs once in the cluster, on the leader, and some on each node for its own
 * files. With PostgreSQL every node does all of it, so each part must be safe to repeat, and small enough that commands
 * don't wait.
 *
 * A schedule that rests is woken by commits to the tables that it has read. It still waits `everyMs` between two runs,
 * so a busy node runs it no more often than a timer would.
 */
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { handleOver } from "#engines/store/handle.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Log } from "../declare/log.ts";
import type { Rest } from "../declare/slice-schedule.ts";
import { onSameSnapshot } from "../reads/same-snapshot.ts";
import { createWorkLoop, restMsUntil } from "../run/work-loop.ts";

type Read = <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;

export interface Schedule {
  readonly name: string;
  /** How long to wait when there is nothing more to do. */
  readonly everyMs: number;
  /** Does part of the work. Returns true if there is more to do now, or a number of milliseconds to wait. */
  readonly run: (now: number) => Promise<boolean | number>;
}

/** A schedule that can also return a `Rest`, to sleep until its data changes. It must do all its reading with `read`. */
export interface RestingSchedule extends Omit<Schedule, "run"> {
  readonly run: (now: number, read: Read) => Promise<boolean | number | Rest>;
  /** Listens for changes outside the store that end a rest. Returns a function that stops listening. */
  readonly onChange?: (listener: () => void) => (() => void) | undefined;
}

export interface Schedules {
  /** Runs each schedule now, and then repeatedly. */
  start(): void;
  /** Runs each schedule until there is nothing more to do. */
  settle(): Promise<void>;
  close(): Promise<void>;
}

interface Dependencies {
  readonly store: Pick<Store, "read" | "onChange">;
  readonly clock: Clock;
  readonly log: Log;
}

export function createSchedules({
  schedules,
  ...dependencies
}: Dependencies & { readonly schedules: readonly RestingSchedule[] }): Schedules {
  const all = schedules.map((schedule) => loopOf(schedule, dependencies));
  const subscriptions: ((() => void) | undefined)[] = [];
  return {
    start() {
      subscriptions.push(
        dependencies.store.onChange((changes) => {
          // Keys with a dot name rows. The others name tables.
          const tables = changes?.filter((key) => !key.includes("."));
          for (const { words, changed } of all)
            if (tables?.some((name) => words.has(name)) ?? true) changed();
        }),
        ...all.map(({ schedule, changed }) => schedule.onChange?.(changed)),
      );
      for (const { loop } of all) loop.start();
    },
    async settle() {
      await Promise.all(all.map(({ loop }) => loop.settle()));
    },
    async close() {
      for (const unsubscribe of subscriptions.splice(0)) unsubscribe?.();
      await Promise.all(all.map(({ loop }) => loop.close()));
    },
  };
}

function loopOf(schedule: RestingSchedule, { store, clock, log }: Dependencies) {
  const { name, everyMs, run } = schedule;
  assert(everyMs > 0, `the schedule ${name} rests between its runs`);
  /** The words of all SQL that the schedule has run through `read`. They include the names of the tables that it depends on. */
  const words = new Set<string>();
  let hasChanged = false;
  let restsSince: number | null = null;
  const read: Read = async (work) =>
    (await store.read((snapshot) => work(notingWords(snapshot, words)))).value;
  const loop = createWorkLoop({
    clock,
    async step() {
      [hasChanged, restsSince] = [false, null];
      const wordsBefore = words.size;
      const next = await run(clock.now(), read);
      if (typeof next === "number") return next;
      if (typeof next === "boolean") return next ? 0 : everyMs;
      // If this run read a table for the first time, we may have ignored a commit to that table that its snapshot didn't have yet.
      if (hasChanged || words.size > wordsBefore) return everyMs;
      restsSince = clock.monotonic();
      return restMsUntil(next.until, clock, everyMs);
    },
    failed: (error, retryInMs) =>
      log("error", "a schedule failed", { schedule: name, retryInMs, err: error }),
  });
  function changed(): void {
    hasChanged = true;
    if (restsSince === null) return;
    // At least a millisecond, so that the command's answer is sent first.
    loop.lookWithin(Math.max(1, restsSince + everyMs - clock.monotonic()));
    restsSince = null;
  }
  return { schedule, loop, words, changed };
}

function notingWords(snapshot: Database, words: Set<string>): Database {
  const db = tablesOf(snapshot);
  const executor = db.getExecutor();
  const handle = handleOver(
    executor,
    () => db.introspection,
    (query) => {
      for (const word of query.sql.match(/[a-z]\w*/g) ?? []) words.add(word);
      return executor.executeQuery(query);
    },
  );
  return onSameSnapshot(snapshot, handle);
}
