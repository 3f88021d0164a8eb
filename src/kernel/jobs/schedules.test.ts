/** A schedule that rests misses no work, and never runs more often than a timer would make it. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import type { Changes } from "#engines/store/changes.ts";
import { type Database, type Migration, tablesOf } from "#engines/store/port.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { restUntilDue } from "../declare/slice-schedule.ts";
import type { Steps } from "../declare/step.ts";
import { restMsMax } from "../run/work-loop.ts";
import { createSchedules } from "./schedules.ts";

type Tables = Record<"alarms" | "others", { id: string; due_at: number }>;

const everyMs = 1_000;
const migration: Migration = {
  name: "alarms/0001-tables",
  up: (schema) =>
    ["alarms", "others"].map((table) =>
      schema
        .createTable(table)
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("due_at", "integer", (column) => column.notNull()),
    ),
};

/** Starts a schedule that rests until the first alarm. `runs` has the times of its runs from then on. */
async function setUp(t: TestContext, engine: TestEngine, afterReading = async (): Promise<void> => {}) {
  const store = await engine.open(t, { migrations: [migration] });
  const clock = new ManualClock(0);
  const runs: number[] = [];
  let running: Promise<unknown> = Promise.resolve();
  let announce = (_: Changes): void => {};
  const schedules = createSchedules({
    store: {
      read: (work) => store.read(work),
      onChange(listener) {
        announce = listener;
        return store.onChange(listener);
      },
    },
    clock,
    log: (_level, line) => assert.fail(line),
    schedules: [
      {
        name: "alarms.ring",
        everyMs,
        run(now, read) {
          runs.push(now);
          const typed: Steps<Tables>["read"] = (work) => read((db: Database) => work(tablesOf<Tables>(db)));
          const rest = restUntilDue<Tables, "alarms">(typed, "alarms", "due_at").finally(afterReading);
          running = rest;
          return rest;
        },
      },
    ],
  });
  t.after(() => schedules.close());
  async function advance(ms: number): Promise<void> {
    clock.advance(ms);
    await running;
    await nextTurn();
  }
  let count = 0;
  async function add(table: keyof Tables, dueAt: number): Promise<void> {
    const row = { id: `row-${count++}`, due_at: dueAt };
    await store.write(({ database }) => tablesOf<Tables>(database).insertInto(table).values(row).execute());
    await nextTurn();
  }
  schedules.start();
  await advance(0);
  await advance(everyMs);
  assert.deepEqual(runs.splice(0), [0, everyMs], "it only rests once it knows its tables");
  return { runs, advance, add, announce: (changes: Changes) => announce(changes) };
}

eachEngine("schedules that rest", (engine) => {
  test("only a commit to its own tables wakes one, and then its due time", async (t) => {
    const { runs, advance, add } = await setUp(t, engine);
    await add("others", 0);
    await advance(9_000);
    await add("alarms", 30_000);
    for (const ms of [1, 19_998, 1]) await advance(ms);
    assert.deepEqual(runs, [10_001, 30_000]);
  });

  test("a flood of commits causes one run in each period", async (t) => {
    const { runs, advance, add } = await setUp(t, engine);
    for (let commit = 0; commit < 8; commit++) {
      await add("alarms", 1_000_000);
      await advance(everyMs / 4);
    }
    assert.deepEqual(runs, [2_000, 3_000]);
  });

  test("a commit during a run, or news that was lost, causes another run", async (t) => {
    let afterReading = async (): Promise<void> => {};
    const { runs, advance, add, announce } = await setUp(t, engine, () => afterReading());
    afterReading = () => add("alarms", 1_000_000);
    await advance(restMsMax);
    afterReading = async () => {};
    await advance(everyMs);
    await advance(8_000);
    announce(null);
    await advance(1);
    assert.deepEqual(runs, [61_000, 62_000, 70_001]);
  });
});
