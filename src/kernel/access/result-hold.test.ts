/** A waiting submission is on time only as long as no result of its deadline can have been shown. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { operationFor } from "../declare/operation.ts";
import { anyone } from "../declare/policy.ts";
import { migrations } from "../migrations.ts";
import { sendIntoLongQueue } from "../testing/long-queue.ts";
import { openTestKernel } from "../testing.ts";
import { afterClosingMs, countsAfterWaiting, holdResults, loadAfterClosing } from "./result-hold.ts";

const submit = operationFor<Record<string, never>>()({
  name: "work.submit",
  summary: "Says when it arrived.",
  kind: "command",
  hasDeadline: true,
  input: z.strictObject({}),
  output: z.object({ at: z.int() }),
  policy: anyone,
  handle: async ({ now }) => ({ at: now }),
});
const slice = { name: "work", grpcService: "WorkService", summary: "Work.", operations: [submit] };

async function submitIntoQueue(t: TestContext) {
  const school = await openTestKernel({ slices: [{ ...slice, migrations: [], tables: {} }] });
  t.after(school.close);
  const sentAt = school.clock.now();
  const queued = await sendIntoLongQueue(t, school, (how) =>
    school.must<{ at: number }>(null, "work.submit", {}, how),
  );
  const isShown = async (deadline: number) =>
    (await school.kernel.store.read(loadAfterClosing)).value(deadline) <= school.clock.now();
  return { clock: school.clock, sentAt, queued, isShown };
}

test("work that waits for ten minutes is on time, and results wait until a minute after it's saved", async (t) => {
  const { sentAt, queued, isShown } = await submitIntoQueue(t);
  for (let minute = 0; minute < 10; minute++) {
    await queued.waitFor(minuteMs);
    assert.equal(await isShown(sentAt + 1), false);
    assert.equal(await isShown(sentAt - 1), true, "an earlier deadline has nothing to wait for");
  }
  assert.deepEqual(await queued.finish(), { at: sentAt });
  await queued.waitFor(afterClosingMs);
  assert.equal(await isShown(sentAt + 1), true);
});

test("after an outage in which results were shown, they stay shown, and waiting work counts from later", async (t) => {
  const { clock, sentAt, queued, isShown } = await submitIntoQueue(t);
  clock.skipTo(sentAt + 2 * minuteMs);
  await queued.waitFor(minuteMs);
  assert.equal(await isShown(sentAt + minuteMs), true);
  const { at } = await queued.finish();
  assert(at > sentAt + minuteMs);
  assert.equal(await isShown(at), false);
});

eachEngine("the holds of several nodes", (engine) => {
  test("each cover the work that was waiting, and expire", async (t) => {
    const store = await engine.open(t, { migrations });
    const hold = (oldest: number, now: number) =>
      store.write(({ database }) => holdResults(database, oldest, now));
    const countsFrom = async (receivedAt: number, now: number) =>
      (await store.read((database) => countsAfterWaiting(database, receivedAt, now))).value;
    await hold(1_000, 30_000);
    await hold(40_000, 70_000);
    await hold(45_000, 69_000);
    assert.equal(await countsFrom(1_000, 79_999), 1_000);
    const { value: afterClosing } = await store.read(loadAfterClosing);
    assert.equal(afterClosing(1_000), 90_000, "later work doesn't keep an earlier deadline's results hidden");
    assert.equal(afterClosing(50_000), 130_000);
    assert.equal(await countsFrom(1_000, 119_999), 40_000);
    assert.equal(await countsFrom(1_000, 120_000), 70_000);
  });
});
