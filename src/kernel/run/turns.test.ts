import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { Turns, waitMsMax } from "./turns.ts";

test("commands wait for the one before them, but not if it fails or hangs", async () => {
  const clock = new ManualClock();
  const turns = new Turns(clock);
  const started: string[] = [];
  const hang = (line: string, caller: string) =>
    void turns.take(line, caller, () => new Promise(() => started.push(caller)));
  const refused = turns.take("quiz", "ada", () => Promise.reject(new Error("refused")));
  hang("quiz", "ben");
  hang("quiz", "cleo");
  hang("other", "dev");
  await assert.rejects(refused);
  await nextTurn();
  assert.deepEqual(started.toSorted(), ["ben", "dev"]);
  clock.advance(waitMsMax);
  await nextTurn();
  assert.equal(started.at(-1), "cleo");
});
