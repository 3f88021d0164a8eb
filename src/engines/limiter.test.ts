/** Who is next when many wait. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { tagOf } from "./caller.ts";
import { Unavailable } from "./errors.ts";
import { createLimiter } from "./limiter.ts";

function start(atOnceMax = 2) {
  const limiter = createLimiter({ atOnceMax, waitingMax: 8, busy: "Too many." });
  const running: string[] = [];
  const ends = new Map<string, () => void>();
  return {
    running,
    begin: (owner: string, name: string) =>
      limiter.take(owner, async () => {
        running.push(name);
        await new Promise<void>((resolve) => ends.set(name, resolve));
        running.splice(running.indexOf(name), 1);
      }),
    async end(name: string) {
      ends.get(name)?.();
      await setImmediate();
    },
  };
}

test("one person's slow tasks don't hold up the others", async () => {
  const { running, begin, end } = start();
  const tasks = ["a1", "a2", "a3"].map((name) => begin("ada", name));
  tasks.push(begin("ben", "b1"), begin("ben", "b2"), begin("cleo", "c1"));
  await setImmediate();
  assert.deepEqual(running, ["a1", "b1"]);
  await end("b1");
  assert.deepEqual(running, ["a1", "b2"], "Ada has a place already");
  await end("a1");
  assert.deepEqual(running, ["b2", "a2"]);
  await end("a2");
  assert.deepEqual(running, ["b2", "c1"], "Cleo has waited longer than Ada");
  for (const name of ["b2", "c1", "a3"]) await end(name);
  await Promise.all(tasks);
  assert.deepEqual(running, []);
});

test("one person can't fill the queue", async () => {
  const { begin, end } = start();
  const names = ["a1", "a2", "a3", "a4", "a5"];
  const tasks = names.map((name) => begin("ada", name));
  await assert.rejects(begin("ada", "a6"), Unavailable);
  tasks.push(begin("ben", "b1"));
  for (const name of [...names, "b1"]) {
    await setImmediate();
    await end(name);
  }
  await Promise.all(tasks);
});

test("the last free place is for someone who holds none, also through a job", async () => {
  const { running, begin } = start(3);
  for (const owner of ["ada", "ben", "ben", tagOf("ada"), "cleo"]) void begin(owner, owner);
  await setImmediate();
  assert.deepEqual(running, ["ada", "ben", "cleo"]);
});
