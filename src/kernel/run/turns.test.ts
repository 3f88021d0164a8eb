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

test("a second command doesn't overtake its sender's first", async () => {
  const clock = new ManualClock();
  const turns = new Turns(clock);
  const done: string[] = [];
  void turns.take("work", "ben", () => new Promise(() => {}));
  const both = ["in time", "sent again"].map((name) =>
    turns.take("work", "ada", async () => done.push(name)),
  );
  await nextTurn();
  clock.advance(frontMsMax);
  await Promise.all(both);
  assert.deepEqual(done, ["in time", "sent again"]);
});

test("of many background writes for one queue, only the first waits in the database", async () => {
  const waiting: (() => unknown)[] = [];
  const write = (work: () => unknown) => new Promise(() => waiting.push(work));
  const store = new Turns(new ManualClock()).linedUp({ engine: "postgres", write } as never);
  for (let count = 0; count < 10; count++) void store.write(async () => {}, { queue: "overdue attempts" });
  await nextTurn();
  assert.equal(waiting.length, 1);
  waiting[0]?.();
  await nextTurn();
  assert.equal(waiting.length, 2);
});
