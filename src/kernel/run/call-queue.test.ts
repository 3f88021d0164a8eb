/** A process with more calls than it can answer serves the important ones, refuses the rest, and recovers. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { z } from "zod";
import { assertEvery } from "#base/assert-every.ts";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { exactTime, type Time } from "#base/time.ts";
import { Unavailable } from "#engines/errors.ts";
import { operationFor } from "../declare/operation.ts";
import { signedIn } from "../declare/policy.ts";
import { openTestKernel, tokenOf } from "../testing.ts";
import { burstMsMax, CallQueue, giveWayMsMax, recoveryMs, storeBacklogMax, waitMsMax } from "./call-queue.ts";

const callMs = 10;
type Kind = "answer" | "read" | "report";

/** A kernel on which each call takes `callMs` of the clock. */
async function open(t: TestContext) {
  const clock = new ManualClock();
  /** How far each read's time was behind the clock. */
  const lagsMs: number[] = [];
  const operation = operationFor<object>();
  const common = {
    summary: "Works.",
    kind: "read",
    input: z.strictObject({}),
    output: z.object({}),
    policy: signedIn,
    async handle({ now }: { readonly now: Time }) {
      lagsMs.push(clock.now() - exactTime(now));
      clock.advance(callMs);
      return {};
    },
  } as const;
  const operations = [
    operation({ ...common, name: "work.answer", priority: "high" }),
    operation({ ...common, name: "work.read" }),
    operation({ ...common, name: "work.report", cost: "heavy" }),
  ];
  const slice = { name: "work", grpcService: "WorkService", summary: "Work.", operations };
  const school = await openTestKernel({
    slices: [{ ...slice, migrations: [], tables: {} }],
    clock,
  });
  t.after(() => school.close());
  const outcomes: { kind: Kind; sentAt: number; tookMs: number; error: unknown }[] = [];
  const startedAt = clock.monotonic();
  let people = 0;

  /** Each call comes from another person. */
  async function send(kind: Kind): Promise<unknown> {
    const personId = `person-${++people}`;
    const sentAt = clock.monotonic();
    const error = await school.kernel
      .call({
        operation: `work.${kind}`,
        input: {},
        token: tokenOf({ kind: "person", personId, sessionId: personId, roles: [], scope: "full" }),
        idempotencyKey: null,
        atLeast: null,
        requestId: "test",
        origin: { transport: "http", address: "192.0.2.1", agent: null },
      })
      .then(
        () => null,
        (reason: unknown) => reason,
      );
    outcomes.push({ kind, sentAt: sentAt - startedAt, tookMs: clock.monotonic() - sentAt, error });
    return error;
  }

  return { clock, outcomes, lagsMs, send, figures: () => school.kernel.callQueue.figures() };
}

test("a burst waits, and nothing in it is refused", async (t) => {
  const { outcomes, send } = await open(t);
  await Promise.all(Array.from({ length: 300 }, (_, at) => send(at % 10 === 0 ? "report" : "read")));
  assert.deepEqual(
    outcomes.filter(({ error }) => error !== null),
    [],
  );
});

test("a node that only just keeps up refuses nothing, however long it has a backlog", async (t) => {
  const { clock, outcomes, send } = await open(t);
  const calls = Array.from({ length: 100 }, () => send("read"));
  const endsAt = clock.monotonic() + burstMsMax + 2_000;
  // As many calls as there is time for, so each waits for the hundred before it.
  for (let dueAt = clock.monotonic(); clock.monotonic() < endsAt; await nextTurn())
    for (; dueAt <= clock.monotonic(); dueAt += callMs) calls.push(send("read"));
  await Promise.all(calls);
  assert(outcomes.some(({ sentAt, tookMs }) => sentAt > burstMsMax && tookMs > waitMsMax.overload.normal));
  assert.equal(outcomes.filter(({ error }) => error !== null).length, 0);
});

test("during overload quiz answers are fast, reports are refused, and afterwards everything works again", async (t) => {
  const { clock, outcomes, lagsMs, send, figures } = await open(t);
  const calls: Promise<unknown>[] = [];
  const endsAt = clock.monotonic() + 2 * burstMsMax + waitMsMax.burst.normal + 4_000;
  // Twice as many calls as there is time for.
  for (let dueAt = clock.monotonic(); clock.monotonic() < endsAt; await nextTurn()) {
    for (; dueAt <= clock.monotonic(); dueAt += 3 * callMs)
      for (const kind of ["answer", "read", "read", "read", "read", "report"] as const)
        calls.push(send(kind));
    if (figures().calls_waiting === 0) clock.advance(1);
  }
  assert.equal(figures().overloaded, 1);
  await Promise.all(calls);

  // Half of the reads are served, so the wait grows by half a second in each second.
  const settled = outcomes.filter(({ sentAt }) => sentAt > 2 * burstMsMax + waitMsMax.burst.normal);
  const of = (kind: Kind) => settled.filter((outcome) => outcome.kind === kind);
  assertEvery(of("answer"), ({ error, tookMs }) => error === null && tookMs < 100);
  assertEvery(of("report"), ({ error }) => error instanceof Unavailable && error.retryAfterMs >= 2_000);
  const served = of("read").filter(({ error }) => error === null);
  assert(
    served.length > 0.4 * of("read").length,
    `${served.length} of ${of("read").length} reads were answered`,
  );
  assertEvery(of("read"), ({ tookMs }) => tookMs <= waitMsMax.overload.normal + 100);
  // A read goes by the time at which it leaves the queue. Otherwise a quiz's timer would be behind by the wait.
  assert(Math.max(...lagsMs) < 1_000);

  clock.advance(recoveryMs);
  assert.equal(await send("report"), null);
  assert.equal(figures().overloaded, 0);
});

test("commands wait while the store has too many, a submission for as long as it takes, and reads go on", async () => {
  const clock = new ManualClock();
  const queue = new CallQueue({
    clock,
    random: seededRandom(1),
    store: { engine: "postgres" },
  });
  const disk = Promise.withResolvers<void>();
  const writes = Array.from({ length: storeBacklogMax.postgres }, () =>
    queue.track("write", () => disk.promise),
  );
  let hasStarted = false;
  const command = queue.enter({ caller: "ada", priority: "high", access: "write" }).then(() => {
    hasStarted = true;
  });
  await queue.enter({ caller: "ben", priority: "normal", access: "read" });
  clock.advance(10 * waitMsMax.burst.high);
  assert.equal(hasStarted, false);
  disk.resolve();
  await Promise.all([...writes, command]);
});

/** A queue in which reads wait until `free` is called. */
function fullQueue() {
  const clock = new ManualClock();
  const queue = new CallQueue({ clock, random: seededRandom(1), store: { engine: "postgres" } });
  const { promise, resolve: free } = Promise.withResolvers<void>();
  for (let count = 0; count < storeBacklogMax.postgres; count++) void queue.track("read", () => promise);
  return { clock, queue, free };
}

test("the reads of a batch take one place for each priority, so a page gets all of them or none", async () => {
  const { queue, free } = fullQueue();
  const places = new Map();
  const reads = (["normal", "normal", "low", "normal"] as const).map((priority) =>
    queue.enter({ caller: "ada", priority, access: "read", places }),
  );
  assert.equal(queue.figures().calls_waiting, 2);
  free();
  await Promise.all(reads);
});

test("background work lets waiting calls go first, but not for ever", async () => {
  const { clock, queue, free } = fullQueue();
  const done: string[] = [];
  const store = queue.afterCalls({ read: async (name: string) => done.push(name) } as never);
  await store.read("with no call waiting" as never);
  const call = queue.enter({ caller: "ada", priority: "normal", access: "read" });
  const patient = store.read("after its longest wait" as never);
  await nextTurn();
  assert.equal(done.length, 1);
  clock.advance(giveWayMsMax);
  await patient;
  const next = store.read("after the call" as never);
  await nextTurn();
  assert.equal(done.length, 2);
  free();
  await Promise.all([call, next]);
});
