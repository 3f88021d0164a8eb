/** One caller's requests, however many and however slow, leave room for everyone else's. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { sql } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import { asCaller, currentCaller } from "#engines/caller.ts";
import { tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { operationFor } from "../declare/operation.ts";
import { signedIn } from "../declare/policy.ts";
import { openTestKernel, tokenOf } from "../testing.ts";
import { burstMs, createFairShare, floodMin, inStoreMax, preparingMax, writingMax } from "./fair-share.ts";

/** A clock whose thread is only busy when an operation says so. */
class WorkClock extends ManualClock {
  usedMs = 0;

  threadCpuMs(): number {
    return this.usedMs;
  }
}

async function open(t: TestContext) {
  const clock = new WorkClock();
  /** The durations of the requests that have run, in order. */
  const served: string[] = [];
  const operation = operationFor<object>();
  const common = { summary: "Works.", input: z.strictObject({ ms: z.int() }), policy: signedIn };
  async function handle({ input }: { readonly input: { readonly ms: number } }) {
    clock.usedMs += input.ms;
    served.push(String(input.ms));
    return {};
  }
  const operations = [
    operation({ ...common, name: "work.read", kind: "read", output: z.object({}), handle }),
    operation({ ...common, name: "work.write", kind: "command", output: z.object({}), handle }),
    operation({
      ...common,
      name: "work.submit",
      kind: "command",
      priority: "high",
      output: z.object({ at: z.int() }),
      handle: async ({ now }) => ({ at: now }),
    }),
    operation({
      ...common,
      name: "work.stream",
      kind: "stream",
      deadlineMs: 1_000,
      chunks: { caller: z.string() },
      async *handle() {
        for (let chunk = 0; chunk < 2; chunk++) yield { caller: currentCaller() };
      },
    }),
  ];
  const slice = { name: "work", grpcService: "WorkService", summary: "Work.", operations };
  const school = await openTestKernel({
    slices: [{ ...slice, migrations: [], tables: {} }],
    clock,
  });
  t.after(() => school.close());
  let sessions = 0;
  /** Each request comes from a new session. */
  const request = (personId: string, name: string, ms: number) => ({
    operation: name,
    input: { ms },
    token: tokenOf({ kind: "person", personId, sessionId: `${++sessions}`, roles: [], scope: "full" }),
    idempotencyKey: null,
    atLeast: null,
    requestId: "test",
    origin: { transport: "http", address: "192.0.2.1", agent: null } as const,
  });
  return { clock, served, kernel: school.kernel, request };
}

for (const name of ["work.read", "work.write"])
  test(`someone who sends many slow requests waits, and others don't (${name})`, async (t) => {
    const { clock, served, kernel, request } = await open(t);
    let isDone = false;
    const flood = Promise.all(Array.from({ length: 30 }, () => kernel.call(request("ada", name, 200))));
    void flood.then(() => {
      isDone = true;
    });
    await kernel.call(request("ben", name, 1));
    await nextTurn();
    assert(clock.usedMs < burstMs + 4 * 200, `the thread was busy for ${clock.usedMs} ms`);
    while (!isDone) {
      clock.advance(100);
      await nextTurn();
    }
    assert.equal(served.length, 31, "each request is answered, and runs once");
  });

test("a wait for the sender's own share counts against them, and any other wait doesn't", async (t) => {
  const { clock, kernel, request } = await open(t);
  const receivedAt = clock.now();
  const submit = async (personId: string) =>
    (await kernel.call({ ...request(personId, "work.submit", 0), receivedAt })).output;
  const sendLargeBody = (personId: string) =>
    kernel.screenBody(
      present(kernel.registry.byName("work.submit"), "it's there"),
      request(personId, "", 0),
      5_000,
    );
  await kernel.call(request("ada", "work.read", 5_000));
  let isDone = false;
  const held = Promise.all([submit("ada"), sendLargeBody("ada")]).finally(() => (isDone = true));
  for (; !isDone; await nextTurn()) clock.advance(100);
  const [answer, bodyAt] = await held;
  for (const at of [(answer as { at: number }).at, bodyAt]) assert(at > receivedAt + 4_000);
  assert.deepEqual(await submit("ben"), { at: receivedAt });
});

test("someone who sends many commands doesn't fill the queue", async (t) => {
  const { served, kernel, request } = await open(t);
  const ada = request("ada", "work.write", 0);
  const ben = request("ben", "work.write", 1);
  for (const known of [ada, ben]) await kernel.call({ ...known, operation: "work.read" });
  served.length = 0;
  await Promise.all([...Array.from({ length: 500 }, () => kernel.call(ada)), kernel.call(ben)]);
  assert(served.indexOf("1") <= inStoreMax.sqlite);
});

test("pools know whom a stream works for, also after its first chunk", async (t) => {
  const { kernel, request } = await open(t);
  const { chunks } = await kernel.stream(request("ada", "work.stream", 0));
  assert.deepEqual(await Array.fromAsync(chunks), [{ caller: "person:ada" }, { caller: "person:ada" }]);
});

eachEngine("one person's commands", (engine) => {
  test("count later by the time that they waited behind a flood of their own, and by no more", async (t) => {
    const clock = new ManualClock();
    const share = createFairShare(await engine.open(t), clock, { track: (_access, work) => work() });
    const receivedAt = clock.now();
    async function lateByAfter(files: number) {
      const slowFile = Promise.withResolvers<void>();
      const prepare = () => share.prepare("addFile", () => slowFile.promise);
      const all = asCaller("person:ada", () => Promise.all(Array.from({ length: files }, prepare)));
      clock.advance(1_000);
      const countsFrom = share.countsFrom("person:ada", receivedAt);
      slowFile.resolve();
      await all;
      clock.advance(5_000);
      // Otherwise a flood would look like a long queue, and hold back the results of the whole school.
      assert.equal(share.countsFrom("person:ada", receivedAt), countsFrom, "it counts before it ends");
      return countsFrom - receivedAt;
    }
    assert.equal(await lateByAfter(preparingMax.person + floodMin.prepare), 0);
    for (let flood = 1; flood <= 3; flood++) assert.equal(await lateByAfter(10), flood * 1_000);
    assert.equal(share.countsFrom("person:ada", clock.now()), clock.now());
  });

  test("leave most connections to others", async (t) => {
    const store = await engine.open(t);
    const shared = createFairShare(store, new ManualClock(), { track: (_access, work) => work() }).store;
    let [running, most] = [0, 0];
    const write = () =>
      shared.write(async ({ database }) => {
        most = Math.max(most, ++running);
        await sql`select 1`.execute(tablesOf(database));
        running--;
      });
    await asCaller("person:ada", () => Promise.all(Array.from({ length: 24 }, write)));
    assert(most <= writingMax, `${most} ran at once`);
  });
});
