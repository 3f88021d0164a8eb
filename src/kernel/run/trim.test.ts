/** Old rows are deleted, a chunk at a time. Those that are still needed stay. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { uuidv7 } from "#base/ids.ts";
import { seededRandom } from "#base/random.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { audit, auditRetentionMs } from "../audit/audit.ts";
import {
  idempotencyRetentionMs,
  keepIdempotencyRecord,
  madeUpKey,
  madeUpRetentionMs,
} from "../audit/idempotency-records.ts";
import { jobFor } from "../declare/job.ts";
import type { Subscriber } from "../declare/subscriber.ts";
import { appendEvents, eventRetentionMs } from "../events/event-log.ts";
import { eventLogEnd, eventLogStart, setSubscriberPosition } from "../events/event-log-ends.ts";
import { jobPage, withdrawJob } from "../jobs/job-admin.ts";
import { enqueueJob } from "../jobs/job-queue.ts";
import { endLease } from "../jobs/leases.ts";
import { createSchedules } from "../jobs/schedules.ts";
import { migrationsOf } from "../tables.ts";
import { endedJobRetentionMs, parkedJobRetentionMs, trimChunkMax, trimSchedule } from "./trim.ts";

const subscriber: Subscriber = { where: "once", name: "notes.take", events: [], take: async () => {} };

const print = jobFor<object>()({
  name: "notes.print",
  title: "Print a note",
  inputSchema: z.object({ isHalfDone: z.boolean() }),
  run: async () => ({}),
  isAwaited: async (_db, { isHalfDone }) => isHalfDone,
});

async function setUp(t: TestContext, engine: TestEngine) {
  const clock = new ManualClock();
  const store = await engine.open(t, { clock, migrations: migrationsOf([]) });
  const logged: string[] = [];
  const log = (_level: string, line: string) => logged.push(line);
  const schedules = createSchedules({
    schedules: [trimSchedule(store, [subscriber], [print])],
    store,
    clock,
    log,
  });
  t.after(() => schedules.close());
  return {
    store,
    clock,
    async trim() {
      await schedules.settle();
      assert.deepEqual(logged, []);
    },
  };
}

async function count(
  store: Store,
  table: "idempotency_records" | "audit_entries" | "audit_subjects" | "event_log" | "jobs",
): Promise<number> {
  const { value } = await store.read((db) =>
    tablesOf<Record<typeof table, object>>(db)
      .selectFrom(table)
      .select((eb) => eb.fn.countAll<number>().as("count"))
      .executeTakeFirstOrThrow(),
  );
  return value.count;
}

eachEngine("trimming", (engine) => {
  test("idempotency records go after their time, more than a chunk of them in one run", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    const keep = (key: string) =>
      store.write((tx) =>
        keepIdempotencyRecord(
          tx.database,
          { actor: "person:a", operation: "notes.make", key },
          "hash",
          { output: null },
          clock.now(),
        ),
      );
    await Promise.all(Array.from({ length: trimChunkMax + 3 }, (_, index) => keep(`old-${index}`)));
    clock.advance(idempotencyRetentionMs);
    await keep("young");
    await trim();
    assert.equal(await count(store, "idempotency_records"), trimChunkMax + 4, "not a millisecond early");
    clock.advance(1);
    await trim();
    assert.equal(await count(store, "idempotency_records"), 1);
  });

  test("an idempotency record under a key that a node made up goes early, and no client's does", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    for (const key of [madeUpKey("1"), "a client's"])
      await store.write((tx) =>
        keepIdempotencyRecord(
          tx.database,
          { actor: "person:a", operation: "notes.make", key },
          "hash",
          { output: null },
          clock.now(),
        ),
      );
    clock.advance(madeUpRetentionMs);
    await trim();
    assert.equal(await count(store, "idempotency_records"), 2);
    clock.advance(1);
    await trim();
    assert.equal(await count(store, "idempotency_records"), 1);
  });

  test("audit rows go after their time", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    const random = seededRandom(1);
    const enter = () =>
      store.write((tx) =>
        audit(tx.database, {
          id: uuidv7(clock.now(), random),
          at: clock.now(),
          actor: "person:a",
          operation: "notes.make",
          subject: { noteId: "n", bookId: "b" },
          outcome: "done",
          requestId: "r",
          origin: { transport: "http", address: null, agent: null },
        }),
      );
    await enter();
    clock.advance(auditRetentionMs);
    await enter();
    await trim();
    assert.equal(await count(store, "audit_entries"), 2);
    clock.advance(1);
    await trim();
    assert.equal(await count(store, "audit_entries"), 1);
    assert.equal(await count(store, "audit_subjects"), 2, "and what it was about");
  });

  test("events go after their time, but never before every subscriber that runs once has taken them", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    const emit = async () => {
      await store.write((tx) => appendEvents(tx, [{ type: "note.made", data: {} }], clock.now()));
      return (await store.read(eventLogEnd)).value;
    };
    const first = await emit();
    const second = await emit();
    clock.advance(eventRetentionMs + 1);
    await emit();
    await trim();
    assert.equal(await count(store, "event_log"), 3, "the subscriber has taken none");
    await store.write((tx) => setSubscriberPosition(tx.database, subscriber.name, first));
    await trim();
    assert.equal(await count(store, "event_log"), 2);
    assert.equal((await store.read(eventLogStart)).value, first);
    await store.write((tx) => setSubscriberPosition(tx.database, subscriber.name, second + 1));
    await trim();
    assert.equal(await count(store, "event_log"), 1, "the young one stays");
    assert.equal((await store.read(eventLogStart)).value, second);
  });

  test("ended jobs go after their time; those that wait stay", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    const enqueue = (id: string) =>
      store.write((tx) =>
        enqueueJob(tx.database, { id, type: print, input: { isHalfDone: false }, now: clock.now() }),
      );
    await enqueue("waits");
    await enqueue("cancelled");
    await store.write((tx) => withdrawJob(tx.database, "cancelled", clock.now()));
    clock.advance(endedJobRetentionMs);
    await trim();
    assert.equal(await count(store, "jobs"), 2);
    clock.advance(1);
    await trim();
    assert.equal(await count(store, "jobs"), 1);
  });

  test("a stopped job stays for as long as half-done work waits for it", async (t) => {
    const { store, clock, trim } = await setUp(t, engine);
    await store.write(async ({ database }) => {
      const now = clock.now();
      for (const state of ["done", "cancelled", "parked"] as const)
        for (const isHalfDone of [true, false]) {
          const id = `${state} ${isHalfDone}`;
          await enqueueJob(database, { id, type: print, input: { isHalfDone }, now });
          await endLease(database, id, { state, finished_at: now });
        }
    });
    clock.advance(parkedJobRetentionMs + 1);
    await trim();
    const { value: left } = await store.read((database) => jobPage(database, { limit: 10 }));
    assert.deepEqual(new Set(left.items.map(({ id }) => id)), new Set(["cancelled true", "parked true"]));
  });
});
