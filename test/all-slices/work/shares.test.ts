/** A person has a share wherever their work runs, even in a slice that doesn't ask for that. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { currentCaller, tagOf } from "#engines/caller.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { callCostly, costlyCalls, costlySlice } from "./costly-slice.ts";

/** Waits for a state, and a moment longer for anything that shouldn't follow. */
async function reach(isReached: () => boolean): Promise<void> {
  for (let tries = 0; tries < 1_000 && !isReached(); tries++) await sleep(10);
  await sleep(300);
}

test("a lane of one can't keep a place free, so it's only for work that students can't start", () => {
  const narrow = slices
    .flatMap(({ jobs = [] }: Slice) => jobs)
    .flatMap(({ lane }) => (lane.runningMax < 2 ? lane.name : []));
  assert.deepEqual(new Set(narrow), new Set(["practice", "runner", "training", "transcription"]));
});

eachEngine("a person's share", (engine) => {
  async function open(t: TestContext, spend: (cost: number) => unknown, clock = new ManualClock()) {
    const closing: (() => Promise<void>)[] = [];
    t.after(() => Promise.all(closing.map((close) => close())));
    const store = await engine.open(t, { clock, migrations: migrationsOf([]) });
    async function addNode() {
      const node = await openTestKernel({
        slices: [costlySlice(spend)],
        store,
        clock,
        random: seededRandom(closing.length),
      });
      closing.push(() => node.close());
      return node.kernel;
    }
    return { kernel: await addNode(), addNode, isPostgres: store.engine === "postgres" };
  }

  for (const name of costlyCalls)
    test(`time on the thread is charged (${name})`, async (t) => {
      let usedMs = 0;
      const clock = Object.assign(new ManualClock(), { threadCpuMs: () => usedMs });
      const { kernel } = await open(
        t,
        (cost) => {
          usedMs += cost;
        },
        clock,
      );
      const call = (who: string, cost: number) => callCostly(kernel, who, name, { cost });
      const first = call("ada", 1_000);
      await reach(() => usedMs > 0);
      const next = call("ada", 1_000);
      await call("ben", 1);
      await reach(() => true);
      assert.equal(usedMs, 1_001);
      const ticking = setInterval(() => clock.advance(1_000), 5);
      await Promise.all([first, next]).finally(() => clearInterval(ticking));
    });

  test("calls that hang take only a few places, and leave connections for others", async (t) => {
    let [hanging, end] = [0, Promise.withResolvers<void>()];
    const { kernel, isPostgres } = await open(t, (cost) => cost > 0 && ++hanging && end.promise);
    for (const [name, most] of Object.entries({
      prepareRead: 2,
      prepareWrite: 2,
      ...(isPostgres && { write: 2, read: 8 }),
    })) {
      [hanging, end] = [0, Promise.withResolvers<void>()];
      const flood = Array.from({ length: 20 }, () => callCostly(kernel, "ada", name, { cost: 1 }));
      await reach(() => hanging >= most);
      await callCostly(kernel, "ben", name, { cost: 0 });
      const held = hanging;
      end.resolve();
      await Promise.all(flood);
      assert.equal(held, most, name);
    }
  });

  test("jobs leave a place on each node, from however many courses, and run as their person", async (t) => {
    const started: string[] = [];
    const { kernel, addNode, isPostgres } = await open(
      t,
      () => new Promise(() => started.push(currentCaller())),
    );
    const nodes = isPostgres ? [kernel, await addNode()] : [kernel];
    for (const node of nodes) node.start();
    for (const courseId of "abcdefgh") await callCostly(kernel, "ada", "enqueue", { cost: 1, courseId });
    await reach(() => started.length >= nodes.length);
    await callCostly(kernel, "ben", "enqueue", { cost: 1, courseId: "z" });
    await reach(() => started.length > nodes.length);
    assert.deepEqual(started, [...nodes.map(() => tagOf("person:ada")), tagOf("person:ben")]);
  });
});
