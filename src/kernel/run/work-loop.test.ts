/** A work loop runs when it's told to settle, after a signal, and on its own. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { DatabaseDown, Unavailable } from "#engines/errors.ts";
import { createWorkLoop } from "./work-loop.ts";

function loopOf(clock: ManualClock) {
  const ran: number[] = [];
  const loop = createWorkLoop({
    clock,
    step: async () => {
      ran.push(clock.now());
      return 5_000;
    },
    failed: () => assert.fail("no step fails"),
  });
  return { loop, ran };
}

test("a loop that was only settled is at rest: nothing of it runs later", async () => {
  const clock = new ManualClock(0);
  const { loop, ran } = loopOf(clock);
  await loop.settle();
  clock.advance(60_000);
  await loop.close();
  assert.deepEqual(ran, [0]);
});

test("a loop that was started looks again by itself, also after it was settled", async () => {
  const clock = new ManualClock(0);
  const { loop, ran } = loopOf(clock);
  loop.start();
  await loop.settle();
  clock.advance(5_000);
  await loop.close();
  assert(ran.includes(5_000));
});

test("an outage of the database isn't reported again by every loop", async () => {
  const busy = new Unavailable("busy");
  const reported: unknown[] = [];
  for (const error of [new DatabaseDown("down"), busy]) {
    const step = () => Promise.reject(error);
    await createWorkLoop({ clock: new ManualClock(), step, failed: (each) => reported.push(each) }).settle();
  }
  assert.deepEqual(reported, [busy]);
});
