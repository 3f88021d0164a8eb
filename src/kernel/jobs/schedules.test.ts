import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { createSchedules, dozing } from "./schedules.ts";

test("in an idle school, frequent schedules run together and seldom, until the next commit", async () => {
  const clock = new ManualClock();
  const runs: number[] = [];
  let commit = (_position: number) => {};
  const schedules = createSchedules({
    schedules: [500, 2_000].map((everyMs) => ({
      name: `every ${everyMs}`,
      everyMs,
      run: async (now) => runs.push(now) < 0,
    })),
    store: {
      onCommit(listener) {
        commit = listener;
        return () => {};
      },
    },
    clock,
    log: () => assert.fail(),
  });
  async function runsWithin(durationMs: number): Promise<number[]> {
    for (let ms = 0; ms < durationMs; ms += 500) {
      await nextTurn();
      clock.advance(500);
    }
    await nextTurn();
    return runs.splice(0);
  }
  schedules.start();
  await runsWithin(2 * dozing.afterMs);
  const idle = await runsWithin(2 * dozing.everyMs);
  assert.deepEqual([idle.length, new Set(idle).size], [4, 2]);

  commit(1);
  assert.equal(runs.length, 2);
  assert.equal((await runsWithin(2_000)).length, 2 + 4 + 1);
  await schedules.close();
});
