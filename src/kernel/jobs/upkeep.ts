/** What the node that writes does to the queue before it claims: it adds scheduled jobs and discards held ones. */
import { createHash } from "node:crypto";
import { assert } from "#base/assert.ts";
import { createIdSource, uuidv7 } from "#base/ids.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Job } from "../declare/job.ts";
import { type StepDependencies, takeStep } from "../declare/step.ts";
import type { EventLogTables } from "../events/event-log-tables.ts";
import { endedJobRetentionMs } from "../run/trim.ts";
import { findJob } from "./job-admin.ts";
import { enqueueJob } from "./job-queue.ts";
import { endLease, runningJobs } from "./leases.ts";

const discardedMax = 64;
const discardReason = "On hold since the school was restored, and not sent.";

/** Returns a function that enqueues each job with `everyMs` once per period. Missed periods are skipped. */
export function createScheduler(
  { store, clock }: StepDependencies,
  jobs: readonly Job[],
): () => Promise<void> {
  for (const { name, everyMs = 1 } of jobs)
    assert(everyMs > 0 && everyMs <= endedJobRetentionMs, `the row of ${name} is kept for its whole period`);
  const periods = new Map<Job, number>();
  return async () => {
    const now = clock.now();
    for (const job of jobs) {
      if (job.everyMs === undefined) continue;
      const period = now - (now % job.everyMs);
      if (periods.get(job) === period) continue;
      // Every node arrives at the same id, so restarts and new leaders don't add the job again.
      const hash = createHash("sha256").update(job.name).digest();
      const id = uuidv7(period, { bytes: (count) => hash.subarray(0, count) });
      await store.write(async ({ database }) => {
        if ((await findJob(database, id)) === null)
          await enqueueJob(database, { id, type: job, input: {}, now });
      });
      periods.set(job, period);
    }
  };
}

/**
 * When a worker that has looked at `lookedAt` has something to do again without a commit: a job is due, a lease ends or
 * a period begins. Milliseconds UTC.
 */
export async function nextWorkAt(
  { store }: StepDependencies,
  jobs: readonly Job[],
  lookedAt: number,
): Promise<number> {
  const { value: first } = await store.read(async (database) => ({
    running: await runningJobs(database),
    waiting: await tablesOf<EventLogTables>(database)
      .selectFrom("jobs")
      .select("due_at")
      .where("state", "=", "waiting")
      .orderBy("due_at")
      .limit(1)
      .executeTakeFirst(),
  }));
  return Math.min(
    first.waiting?.due_at ?? Infinity,
    ...first.running.map((row) => row.lease_until ?? 0),
    ...jobs.flatMap(({ everyMs }) =>
      everyMs === undefined ? [] : lookedAt - (lookedAt % everyMs) + everyMs,
    ),
  );
}

/** Discards the jobs that were held while a restored school was closed. A few per transaction. */
export async function discardHeld(
  { store, clock, random }: StepDependencies,
  jobs: readonly Job[],
  before: number,
): Promise<void> {
  const nextId = createIdSource(random);
  for (const { name, discard } of jobs) {
    while (discard !== undefined) {
      const { value: count } = await store.write(async (tx) => {
        const rows = await tablesOf<EventLogTables>(tx.database)
          .selectFrom("jobs")
          .select(["id", "input"])
          // Jobs that were running at the time of the backup are discarded too.
          .where("state", "in", ["waiting", "running"])
          .where("name", "=", name)
          .where("created_at", "<=", before)
          .limit(discardedMax)
          .execute();
        for (const { id, input } of rows) {
          await takeStep(tx, { clock, random, nextId }, (step) =>
            discard({ ...step, input, reason: discardReason } as never),
          );
          await endLease(tx.database, id, {
            state: "cancelled",
            reason: discardReason,
            finished_at: clock.now(),
          });
        }
        return rows.length;
      });
      if (count < discardedMax) break;
    }
  }
}
