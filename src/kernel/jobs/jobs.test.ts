/** Jobs run once and keep their result, whatever crashes, fails or is canceled. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { z } from "zod";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { NoDiskSpace } from "#engines/errors.ts";
import { type Migration, type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { withStalledCommit } from "#engines/store/testing/stalled-commit.ts";
import { eventType } from "../declare/event.ts";
import { type EnqueueOptions, type Job, type JobRun, jobFor, lanes, NotYet } from "../declare/job.ts";
import type { Services } from "../declare/services.ts";
import { readEvents } from "../events/event-log.ts";
import { migrationsOf } from "../tables.ts";
import { createDispatcher, retryDelayMs } from "./dispatcher.ts";
import { findJob, type JobEntry, jobPage, requeueJob, withdrawJob } from "./job-admin.ts";
import { enqueueJob, updateWaitingJob } from "./job-queue.ts";
import { endLease, leaseMs, updateJob } from "./leases.ts";
import { jobAbout } from "./progress.ts";
import { nextWorkAt } from "./upkeep.ts";
import { createWorker } from "./worker.ts";

interface Tables {
  results: { id: string; doubled: number };
}

type Input = { readonly number: number };
type Run = (run: JobRun<Tables, Input>) => Promise<{ doubled: number }>;

const migrations: readonly Migration[] = [
  ...migrationsOf([]),
  {
    name: "results/0001-results",
    up: (schema) => [
      schema
        .createTable("results")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("doubled", "integer", (column) => column.notNull()),
    ],
  },
];

/** Doubles a number. `run` can do more on the way. */
function doubling(run: Run = async ({ input }) => ({ doubled: input.number * 2 })): Job {
  return jobFor<Tables>()({
    name: "results.double",
    title: "Double a number",
    inputSchema: z.object({ number: z.int() }),
    attemptsMax: 3,
    quietMsMax: 60_000,
    run,
    async finish({ tx, input, result }) {
      await tx
        .insertInto("results")
        .values({ id: `of-${input.number}`, doubled: result.doubled })
        .execute();
    },
  });
}

async function setUp(t: TestContext, engine: TestEngine) {
  const clock = new ManualClock();
  const store: Store = await engine.open(t, { clock, migrations });
  const logged: string[] = [];
  let runners = 0;
  let enqueued = 0;
  const restored = { closedSince: null as number | null };
  return {
    restored,
    store,
    clock,
    logged,
    runner(...jobs: Job[]) {
      runners += 1;
      // These jobs don't use the services. One that did would fail immediately.
      const services = Object.freeze({}) as Services;
      const random = seededRandom(runners);
      const log = (_level: string, line: string) => logged.push(line);
      const runner = createWorker({
        store,
        jobs,
        services,
        clock,
        random,
        log,
        leadership: null,
        peers: null,
        restoredCopy: { closedSince: () => restored.closedSince, discardBefore: () => null },
      });
      t.after(() => runner.close());
      return runner;
    },
    async enqueue(number: number, options: EnqueueOptions & { type?: Job } = {}): Promise<string> {
      enqueued += 1;
      const id = `job-${enqueued}`;
      const job = { id, type: doubling(), input: { number }, now: clock.now() };
      await store.write((tx) => enqueueJob(tx.database, { ...job, ...options }));
      return id;
    },
    async job(id: string): Promise<JobEntry> {
      const { value } = await store.read((db) => findJob(db, id));
      assert.ok(value !== null);
      return value;
    },
    async results(): Promise<number[]> {
      const { value } = await store.read((db) =>
        tablesOf<Tables>(db).selectFrom("results").select("doubled").orderBy("doubled").execute(),
      );
      return value.map((row) => row.doubled);
    },
  };
}

async function until(isTrue: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isTrue())) await new Promise((resolve) => setImmediate(resolve));
}

/** A job in its own lane that records the order of starts. It never ends for the number 0. */
function inLane(runningMax: number, started: number[]): Job {
  const job = doubling(async ({ input }) => {
    started.push(input.number);
    return input.number === 0 ? new Promise(() => {}) : { doubled: 0 };
  });
  return { ...job, name: "results.inLane", lane: { name: "narrow", runningMax } };
}

eachEngine("lanes and leases", (engine) => {
  test("jobs that end while others are claimed cause no conflicts", async (t) => {
    const { store, runner, enqueue, results } = await setUp(t, engine);
    for (let number = 0; number < 20; number++) await enqueue(number);
    await Promise.all([1, 2].map(() => runner({ ...doubling(), where: "anyNode" }).settle()));
    assert.deepEqual([(await results()).length, store.status().figures.conflicts_total ?? 0], [20, 0]);
  });

  test("a node without disk space leaves a job to the others, and uses up no attempts", async (t) => {
    const { runner, enqueue, job, results, clock } = await setUp(t, engine);
    const error = new NoDiskSpace();
    const run = t.mock.fn<Run>(() => Promise.reject(error));
    const full = runner({ ...doubling(run), where: "anyNode" });
    const id = await enqueue(7);
    for (let round = 1; round <= 4; round++) {
      clock.advance(error.retryAfterMs);
      await full.settle();
      assert.equal(run.mock.callCount(), round);
    }
    await runner({ ...doubling(), where: "anyNode" }).settle();
    assert.deepEqual(await results(), [14]);
    assert.equal((await job(id)).attempt, 1);
  });

  test("a course's job gets a newer input until it starts", async (t) => {
    const { store, runner, enqueue, results } = await setUp(t, engine);
    const update = async (courseId: string) =>
      (
        await store.write((tx) =>
          updateWaitingJob(tx.database, { name: "results.double" }, { courseId, number: 5 }),
        )
      ).value;
    await enqueue(1, { courseId: "art" });
    assert.deepEqual([await update("art"), await update("ar")], [true, false]);
    await runner(doubling()).settle();
    assert.deepEqual([await results(), await update("art")], [[10], false]);
  });

  test("people in a course take turns", async (t) => {
    const { store, clock, runner } = await setUp(t, engine);
    const started: number[] = [];
    const type = inLane(1, started);
    for (const [at, causedBy] of ["ada", "ada", "ada", "bo"].entries())
      await store.write(({ database }) =>
        enqueueJob(database, {
          id: `job ${at}`,
          type,
          input: { number: at + 1 },
          now: clock.now(),
          courseId: "art",
          causedBy,
        }),
      );
    await runner(type).settle();
    assert(started.slice(0, 2).includes(4), started.join());
  });

  test("a full lane doesn't hold up another", async (t) => {
    const { runner, enqueue, results } = await setUp(t, engine);
    const started: number[] = [];
    const type = inLane(2, started);
    for (let count = 0; count < 6; count++) await enqueue(0, { type });
    await enqueue(7);
    const worker = runner(type, doubling());
    worker.start();
    await until(async () => (await results()).includes(14));
    await worker.close();
    assert.deepEqual(started, [0, 0]);
  });

  test("courses take turns, each with its oldest job", async (t) => {
    const { clock, runner, enqueue } = await setUp(t, engine);
    const started: number[] = [];
    const type = inLane(1, started);
    for (const number of [11, 12, 13, 14, 21, 22, 31]) {
      await enqueue(number, { type, courseId: `course${Math.floor(number / 10)}` });
      clock.advance(1);
    }
    await runner(type).settle();
    assert.deepEqual(started, [11, 21, 31, 12, 22, 13, 14]);
  });

  test("a course with a long job running leaves the last place to the others", async (t) => {
    const { clock, runner, enqueue } = await setUp(t, engine);
    const started: number[] = [];
    const type = inLane(2, started);
    for (const number of [0, 0, 1, 2, 3]) {
      await enqueue(number, { type, courseId: number === 0 ? "a" : "b" });
      clock.advance(1);
    }
    const worker = runner(type);
    worker.start();
    await until(() => started.includes(3));
    await enqueue(4, { type, courseId: "c" });
    await until(() => started.length === 5);
    await worker.close();
    assert.deepEqual(started, [0, 1, 2, 3, 4]);
  });

  test("a job that makes progress shows it, and keeps its lease for as long as it takes", async (t) => {
    const { store, clock, runner, enqueue, job } = await setUp(t, engine);
    const id = await enqueue(1);
    const rival = runner(doubling());
    const slow = doubling(async ({ progress }) => {
      for (let page = 1; page <= 8; page++) {
        progress(page / 8, `Page ${page}`);
        clock.advance(leaseMs / 2);
        await until(async () => {
          // The previous renewal may not have been answered yet.
          clock.advance(1);
          return (await job(id)).sentence === `Page ${page}`;
        });
        await rival.settle();
        const { value } = await store.read((db) => jobAbout(db, [slow], "number"));
        assert.deepEqual(value, { id, state: "running", fraction: page / 8, sentence: `Page ${page}` });
      }
      return { doubled: 2 };
    });
    await runner(slow).settle();
    assert.partialDeepStrictEqual(await job(id), { state: "done", attempt: 1, reason: null, fraction: 1 });
  });

  test("reports that come twice, or after the lease, change nothing", async (t) => {
    const { store, clock, enqueue, results } = await setUp(t, engine);
    const jobId = await enqueue(1);
    const saved: unknown[] = [];
    const job = { ...doubling(), save: async ({ chunk }: { chunk: unknown }) => void saved.push(chunk) };
    const jobs = new Map([[job.name, job]]);
    const logged: unknown[] = [];
    const dispatch = createDispatcher({
      store,
      clock,
      random: seededRandom(1),
      jobs,
      nodeId: null,
      log: (_level, _message, facts) => logged.push(facts),
    });
    const lanes = [{ lane: "quick", names: [job.name], free: 1 }];
    const claim = async (worker: string) =>
      (await dispatch({ kind: "claim", worker, holding: [], lanes })).claims;
    const [early, late] = [
      { jobId, fence: 1 },
      { jobId, fence: 2 },
    ];
    assert.partialDeepStrictEqual(await claim("a"), [early]);
    for (const copy of [1, 2]) await dispatch({ kind: "save", lease: early, index: 0, chunk: { copy } });
    clock.advance(leaseMs - 1);
    assert.deepEqual(await claim("b"), []);
    clock.advance(1);
    assert.partialDeepStrictEqual(await claim("b"), [{ ...late, chunksSaved: 1 }]);
    assert.ok((await dispatch({ kind: "save", lease: early, index: 1, chunk: {} })).isLost);
    assert.ok((await dispatch({ kind: "finish", lease: early, result: { doubled: 9 } })).isLost);
    for (const doubled of [2, 3]) await dispatch({ kind: "finish", lease: late, result: { doubled } });
    assert.deepEqual([saved, await results()], [[{ copy: 1 }], [2]]);
    assert.deepEqual(logged, [{ event: "job-taken-over", jobId, job: job.name, from: "a" }]);
  });

  if (engine.name === "postgres")
    test("no step commits after its job has been taken away", async (t) => {
      const { store, runner, enqueue, results } = await setUp(t, engine);
      const jobId = await enqueue(1);
      let seen: number[] = [];
      const job = doubling(async ({ write }) => {
        [, seen] = await withStalledCommit(
          store,
          () => write(({ tx }) => tx.insertInto("results").values({ id: "step", doubled: 7 }).execute()),
          () =>
            store.write(({ database }) => endLease(database, jobId, { state: "cancelled" })).then(results),
        );
        return { doubled: 2 };
      });
      await runner(job).settle();
      assert.deepEqual([seen, await results()], [[7], [7]]);
    });

  test("a scheduled job runs once per period, however many workers start", async (t) => {
    const { clock, runner } = await setUp(t, engine);
    let runs = 0;
    const hourly = jobFor<Tables>()({
      name: "results.count",
      title: "Count",
      everyMs: 3_600_000,
      inputSchema: z.object({}),
      run: async () => ({ runs: ++runs }),
    });
    const first = runner(hourly);
    for (const [minutes, expected] of [
      [0, 1],
      [59, 1],
      [1, 2],
      [600, 3],
    ] as const) {
      clock.advance(minutes * 60_000);
      await Promise.all([first.settle(), runner(hourly).settle()]);
      assert.equal(runs, expected);
    }
  });
});

eachEngine("jobs", (engine) => {
  test("a job's result and its end are written together", async (t) => {
    const { runner, enqueue, job, results } = await setUp(t, engine);
    const ids = [await enqueue(1), await enqueue(2), await enqueue(3), await enqueue(4), await enqueue(5)];
    await runner(doubling()).settle();
    assert.deepEqual(await results(), [2, 4, 6, 8, 10]);
    for (const id of ids) assert.equal((await job(id)).state, "done");
  });

  test("settling also waits for a job that was enqueued while the queue was being read", async (t) => {
    const { store, clock, enqueue, results } = await setUp(t, engine);
    const first = await enqueue(1);
    const isDone = async () => (await store.read((db) => findJob(db, first))).value?.state === "done";
    let isLookedFor = false;
    let readWhileRunning = (): void => {};
    const reading = new Promise<void>((resolve) => {
      readWhileRunning = resolve;
    });
    const slowToRead: Store = {
      ...store,
      write: (work) => store.write(work),
      // The look for due jobs finds none, and returns only after the running job has enqueued one and ended.
      async read(work) {
        const result = await store.read(work);
        if (isLookedFor && result.value !== undefined) {
          isLookedFor = false;
          readWhileRunning();
          while (!(await isDone())) await new Promise((resolve) => setImmediate(resolve));
          await new Promise((resolve) => setImmediate(resolve));
        }
        return result;
      },
    };
    const job = doubling(async ({ input }) => {
      if (input.number === 1) {
        isLookedFor = true;
        await reading;
        await enqueue(2);
      }
      return { doubled: input.number * 2 };
    });
    const runner = createWorker({
      store: slowToRead,
      jobs: [job],
      services: Object.freeze({}) as Services,
      clock,
      random: seededRandom(9),
      log: () => {},
      leadership: null,
      peers: null,
    });
    t.after(() => runner.close());
    await runner.settle();
    assert.deepEqual(await results(), [2, 4]);
  });

  test("long work is done in steps, each with its events, and none after it was cancelled", async (t) => {
    const { store, clock, runner, enqueue, job, results } = await setUp(t, engine);
    const id = await enqueue(3);
    const counted = eventType<{ number: number }>("results.counted");
    const worker = runner(
      doubling(async ({ input, read, write }) => {
        for (let number = 0; number < 3; number++) {
          await write(async ({ tx, emit }) => {
            await tx
              .insertInto("results")
              .values({ id: `step-${number}`, doubled: number })
              .execute();
            emit(counted, { number });
          });
          if (number === 1) await store.write((tx) => withdrawJob(tx.database, id, clock.now()));
        }
        return {
          doubled:
            (await read((db) => db.selectFrom("results").select("id").execute())).length + input.number,
        };
      }),
    );
    await worker.settle();
    assert.equal((await job(id)).state, "cancelled");
    assert.deepEqual(await results(), [0, 1]);
    const { value: events } = await store.read((database) => readEvents(database, { after: 0, limit: 9 }));
    assert.deepEqual(
      events.map(({ type, data }) => [type, data]),
      [0, 1].map((number) => ["results.counted", { number }]),
    );
  });

  test("two workers do each job once", async (t) => {
    const { runner, enqueue, results } = await setUp(t, engine);
    for (let number = 1; number <= 12; number++) await enqueue(number);
    let runs = 0;
    const counted = doubling(async ({ input }) => {
      runs += 1;
      return { doubled: input.number * 2 };
    });
    await Promise.all([runner(counted).settle(), runner(counted).settle()]);
    assert.equal((await results()).length, 12);
    assert.equal(runs, 12);
  });

  test("one that is not due waits, and begins by the clock", async (t) => {
    const { clock, runner, enqueue, results } = await setUp(t, engine);
    await enqueue(1, { notBefore: clock.now() + 5_000 });
    const worker = runner(doubling());
    await worker.settle();
    assert.deepEqual(await results(), []);
    clock.advance(5_000);
    await worker.settle();
    assert.deepEqual(await results(), [2]);
  });

  test("an idle worker rests until a job is due, a lease ends or a period begins", async (t) => {
    const { store, clock, enqueue } = await setUp(t, engine);
    const now = clock.now();
    const next = (...jobs: Job[]) => nextWorkAt({ store, clock, random: seededRandom(1) }, jobs, now);
    assert.equal(await next(doubling()), Infinity);
    assert.equal(await next({ ...doubling(), everyMs: 3_600_000 }), now + 3_600_000);
    const id = await enqueue(1, { notBefore: now + 50_000 });
    assert.equal(await next(), now + 50_000);
    const lease = { state: "running", worker: "a dead node", lease_until: now + leaseMs } as const;
    await store.write(({ database }) => updateJob(database, id, lease));
    assert.equal(await next(), now + leaseMs);
  });

  test("a job that waits for other work is only logged once it gives up", async (t) => {
    const { clock, logged, runner, enqueue } = await setUp(t, engine);
    await enqueue(1);
    const worker = runner(doubling(() => Promise.reject(new NotYet())));
    for (const attempt of [1, 2, 3]) {
      assert.deepEqual(logged, []);
      await worker.settle();
      clock.advance(retryDelayMs(attempt));
    }
    assert.deepEqual(logged, ["a job failed"]);
  });

  test("failures are tried again later and later, then parked with the reason; retried, it can succeed", async (t) => {
    const { store, clock, logged, runner, enqueue, job, results } = await setUp(t, engine);
    const id = await enqueue(1);
    let fails = true;
    const attempts: number[] = [];
    const worker = runner(
      doubling(async ({ input, attempt }) => {
        attempts.push(attempt);
        if (fails) throw new Error("the printer is on fire");
        return { doubled: input.number * 2 };
      }),
    );
    await worker.settle();
    assert.deepEqual([(await job(id)).state, (await job(id)).reason], ["waiting", "the printer is on fire"]);
    clock.advance(retryDelayMs(1) - 1);
    await worker.settle();
    assert.deepEqual(attempts, [1]);
    clock.advance(1);
    await worker.settle();
    clock.advance(retryDelayMs(2));
    await worker.settle();
    assert.deepEqual(attempts, [1, 2, 3]);
    assert.deepEqual([(await job(id)).state, (await job(id)).reason], ["parked", "the printer is on fire"]);
    assert.equal(logged.length, 3);
    fails = false;
    await store.write((tx) => requeueJob(tx.database, id, clock.now()));
    await worker.settle();
    assert.equal((await job(id)).state, "done");
    assert.deepEqual(await results(), [2]);
  });

  test("jobs that call a model wait until a restored school is opened", async (t) => {
    const { restored, runner, enqueue, results } = await setUp(t, engine);
    await enqueue(1);
    restored.closedSince = 0;
    const worker = runner({ ...doubling(), lane: lanes.inference });
    await worker.settle();
    assert.deepEqual(await results(), []);
    restored.closedSince = null;
    await worker.settle();
    assert.deepEqual(await results(), [2]);
  });

  test("a stuck attempt is stopped, and its late result is never saved", async (t) => {
    const { clock, runner, enqueue, job, results } = await setUp(t, engine);
    const id = await enqueue(1);
    const begun = Promise.withResolvers<AbortSignal>();
    const lateAnswer = Promise.withResolvers<{ doubled: number }>();
    const late = runner(
      doubling(({ signal, input, attempt }) => {
        if (attempt > 1) return Promise.resolve({ doubled: input.number * 2 });
        begun.resolve(signal);
        return lateAnswer.promise;
      }),
    );
    const lateSettles = late.settle();
    const signal = await begun.promise;
    clock.advance(60_000);
    assert.ok(signal.aborted);
    const other = runner(doubling());
    await other.settle();
    lateAnswer.resolve({ doubled: 999 });
    await lateSettles;
    await late.close();
    // Whichever finishes first, the wrong result is never saved.
    clock.advance(retryDelayMs(2));
    await other.settle();
    assert.equal((await job(id)).state, "done");
    assert.deepEqual(await results(), [2]);
  });

  test("a worker that died each time leaves a job that is parked, not one that is tried for ever", async (t) => {
    const { store, clock, runner, enqueue, job } = await setUp(t, engine);
    const id = await enqueue(1);
    await store.write((tx) =>
      tablesOf<{ jobs: { state: string; attempt: number; lease_until: number; fence: number } }>(tx.database)
        .updateTable("jobs")
        .set({ state: "running", attempt: 3, lease_until: clock.now(), fence: 3 })
        .execute(),
    );
    const told: string[] = [];
    const fail = async ({ reason }: { reason: string }) => {
      told.push(reason);
      throw new Error("even this fails");
    };
    await runner({ ...doubling(), fail }).settle();
    assert.deepEqual(told, [(await job(id)).reason]);
    assert.equal((await job(id)).state, "parked");
    assert.match((await job(id)).reason ?? "", /3 attempts/);
  });

  test("cancelled while it runs, it is aborted and its result is not kept", async (t) => {
    const { store, clock, runner, enqueue, job, results } = await setUp(t, engine);
    const id = await enqueue(1);
    const begun = Promise.withResolvers<void>();
    const aborted = Promise.withResolvers<void>();
    const worker = runner(
      doubling(({ signal }) => {
        begun.resolve();
        signal.addEventListener("abort", () => aborted.resolve(), { once: true });
        return new Promise(() => {});
      }),
    );
    worker.start();
    await begun.promise;
    await store.write((tx) => withdrawJob(tx.database, id, clock.now()));
    await aborted.promise;
    await worker.settle();
    assert.equal((await job(id)).state, "cancelled");
    assert.deepEqual(await results(), []);
  });

  test("a node that shuts down gives its job back without counting the attempt", async (t) => {
    const { runner, enqueue, job } = await setUp(t, engine);
    const id = await enqueue(1);
    const begun = Promise.withResolvers<void>();
    const worker = runner(
      doubling(() => {
        begun.resolve();
        return new Promise(() => {});
      }),
    );
    worker.start();
    await begun.promise;
    await worker.close();
    assert.deepEqual([(await job(id)).state, (await job(id)).attempt], ["waiting", 0]);
  });

  test("an input that does not fit parks the job in the end, and jobs of a newer version wait", async (t) => {
    const { store, clock, runner, enqueue, job } = await setUp(t, engine);
    const unfit = await enqueue(0.5);
    const unknown = { id: "job-x", type: { name: "results.unknown" }, input: {}, now: clock.now() };
    await store.write((tx) => enqueueJob(tx.database, unknown));
    const worker = runner(doubling());
    for (let attempt = 1; attempt <= 3; attempt++) {
      await worker.settle();
      clock.advance(retryDelayMs(attempt));
    }
    assert.equal((await job(unfit)).state, "parked");
    assert.equal((await job("job-x")).state, "waiting");
  });

  test("jobs are listed by state, newest first, page by page", async (t) => {
    const { store, clock, enqueue } = await setUp(t, engine);
    const ids = [await enqueue(1), await enqueue(2), await enqueue(3)];
    await store.write((tx) => withdrawJob(tx.database, ids[1] ?? "", clock.now()));
    const { value: first } = await store.read((db) => jobPage(db, { state: "waiting", limit: 1 }));
    assert.deepEqual(
      first.items.map((entry) => entry.id),
      [ids[2]],
    );
    const cursor = first.nextCursor ?? "";
    const { value: second } = await store.read((db) => jobPage(db, { state: "waiting", limit: 1, cursor }));
    assert.deepEqual([second.items.map((entry) => entry.id), second.nextCursor], [[ids[0]], null]);
  });
});
