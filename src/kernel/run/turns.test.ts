import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { frontMsMax, lineMsMax, Turns } from "./turns.ts";

/** Commands that never end. `started` has what each caller's command was given. */
function hangingCommands() {
  const clock = new ManualClock();
  const turns = new Turns(clock);
  const started = new Map<string, (() => void) | null>();
  const hang = (line: string, caller: string) =>
    void turns.take(line, caller, (leave) => new Promise(() => started.set(caller, leave)));
  const startedSoon = () => nextTurn().then(() => [...started.keys()].toSorted());
  return { clock, turns, started, hang, startedSoon };
}

test("commands wait for the one before them, but not if it fails or has its turn in the store", async () => {
  const { turns, started, hang, startedSoon } = hangingCommands();
  const refused = turns.take("quiz", "ada", () => Promise.reject(new Error("refused")));
  for (const caller of ["ben", "cleo", "eli"]) hang("quiz", caller);
  hang("other", "dev");
  await assert.rejects(refused);
  assert.deepEqual(await startedSoon(), ["ben", "dev"]);
  started.get("ben")?.();
  assert.deepEqual(await startedSoon(), ["ben", "cleo", "dev"]);
});

test("a command runs without its turn if the line is too long, and one that hangs doesn't block the line for good", async () => {
  const { clock, started, hang, startedSoon } = hangingCommands();
  for (const caller of ["ada", "ben", "cleo"]) hang("quiz", caller);
  assert.deepEqual(await startedSoon(), ["ada"]);
  clock.advance(lineMsMax);
  assert.deepEqual(await startedSoon(), ["ada", "ben", "cleo"]);
  assert.deepEqual([started.get("ben"), started.get("cleo")], [null, null]);
  clock.advance(frontMsMax - lineMsMax - 1);
  hang("quiz", "dev");
  assert.deepEqual(await startedSoon(), ["ada", "ben", "cleo"]);
  clock.advance(1);
  await nextTurn();
  assert.equal(typeof started.get("dev"), "function");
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
