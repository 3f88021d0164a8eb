import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import type { SampleFunctions } from "#base/workers/testing/sample-worker.ts";
import { asCaller } from "./caller.ts";
import { createThreadPool } from "./thread-pool.ts";

test("one person can't fill the pool, only running counts as time, and idle threads end", async () => {
  const clock = new ManualClock();
  const program = new URL("../base/workers/testing/sample-worker.ts", import.meta.url);
  const inPool = createThreadPool<SampleFunctions>(program, { runMsMax: 1_000, clock });
  const starting = inPool("double", 1);
  await nextTurn();
  clock.advance(5_000);
  assert.equal(await starting, 2);

  const slow = asCaller("mallory", () => Promise.all([inPool("spin"), inPool("id")]));
  const other = await asCaller("ada", () => inPool("id"));
  clock.advance(1_000);
  assert.deepEqual(await slow, [null, other]);
  clock.advance(60_000);
  assert.notEqual(await inPool("id"), other);
  clock.advance(60_000);
});
