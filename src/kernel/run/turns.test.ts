import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { frontMsMax, Turns } from "./turns.ts";

test("commands wait for the one before them, but not if it fails, hangs or has its turn in the store", async () => {
  const clock = new ManualClock();
  const turns = new Turns(clock);
  const started = new Map<string, () => void>();
  const hang = (line: string, caller: string) =>
    void turns.take(line, caller, (leave) => new Promise(() => started.set(caller, leave)));
  const startedSoon = () => nextTurn().then(() => [...started.keys()].toSorted());
  const refused = turns.take("quiz", "ada", () => Promise.reject(new Error("refused")));
  for (const caller of ["ben", "cleo", "eli"]) hang("quiz", caller);
  hang("other", "dev");
  await assert.rejects(refused);
  assert.deepEqual(await startedSoon(), ["ben", "dev"]);
  clock.advance(frontMsMax);
  assert.deepEqual(await startedSoon(), ["ben", "cleo", "dev"]);
  started.get("cleo")?.();
  assert.deepEqual(await startedSoon(), ["ben", "cleo", "dev", "eli"]);
});
