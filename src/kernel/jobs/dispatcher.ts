/**
 * Gives jobs to workers and commits what they report, on the node that writes. Each request is one transaction that
 * checks the fence first, so an effect is committed once, however often or late it's reported.
 */

import { assert } from "#base/assert.ts";
import { createIdSource } from "#base/ids.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { Unavailable } from "#engines/errors.ts";
import type { WriteTransaction } from "#engines/store/port.ts";
import type { Job } from "../declare/job.ts";
import type { Log } from "../declare/log.ts";
import { type StepDependencies, takeStep } from "../declare/step.ts";
import type { JobsTable } from "../events/event-log-tables.ts";
import { nextJobs } from "./fair-order.ts";
import { causeOf } from "./job-queue.ts";
import {
  completeJob,
  endLease,
  grantLease,
  heldJob,
  isAbandoned,
  leaseMs,
  runningJobs,
  updateJob,
} from "./leases.ts";
import type { Claim, ClaimRequest, Dispatch, JobRequest } from "./messages.ts";

const reasonLengthMax = 500;
const retryMsMin = 2_000;
const retryMsMax = hourMs;
/** Keeps a claim a small transaction. */
const rowsPerClaimMax = 128;

/**
 * The dispatcher's transactions take turns in this queue. A claim reads all running jobs, so on PostgreSQL it would otherwise
 * conflict with each job that finishes in the meantime.
 */
const queue = "jobs";

/** The delay before the next attempt: 2 s, 8 s, 32 s, and so on, up to an hour. */
export function retryDelayMs(attempt: number): number {
  return Math.min(retryMsMax, retryMsMin * 4 ** (attempt - 1));
}

export interface DispatcherOptions extends StepDependencies {
  readonly jobs: ReadonlyMap<string, Job>;
  /** This node in its cluster. Null with PostgreSQL. */
  readonly nodeId: string | null;
  readonly log: Log;
}

/** Returns the function that commits a worker's request on this node. */
export function createDispatcher({ store, clock, random, jobs, nodeId, log }: DispatcherOptions): Dispatch {
  const nextId = createIdSource(random);
  /** The queue that had the last turn in each lane. A new leader starts from the beginning, which is fair enough. */
  const lastTurns = new Map<string, string>();

  function jobOf({ name }: JobsTable): Job {
    const job = jobs.get(name);
    if (job === undefined) throw new Unavailable(`The leader's version doesn't know the job ${name}.`);
    return job;
  }

  async function runHook(
    tx: WriteTransaction,
    row: JobsTable,
    name: "save" | "finish" | "fail",
    given: JsonObject,
  ) {
    const hook = jobOf(row)[name];
    if (hook === undefined) return;
    await takeStep(tx, { clock, random, nextId, causedBy: causeOf(row) }, (step) =>
      hook({ ...step, ...given, input: row.input } as never),
    );
  }

  async function park(tx: WriteTransaction, row: JobsTable, reason: string): Promise<void> {
    await endLease(tx.database, row.id, { state: "parked", reason, finished_at: clock.now() });
    // One broken job must not block the claims of all others.
    await tx
      .attempt(() => runHook(tx, row, "fail", { reason, isCanceled: false }))
      .catch((err: unknown) => log("error", "a job couldn't record its failure", { jobId: row.id, err }));
  }

  async function claim(tx: WriteTransaction, { worker, holding, lanes }: ClaimRequest) {
    const { database } = tx;
    const now = clock.now();
    const seeker = { worker, holding: new Set(holding), isLeader: worker === nodeId, now };
    const { abandoned = [], alive = [] } = Object.groupBy(await runningJobs(database), (row) =>
      isAbandoned(row, jobs.get(row.name), seeker) ? "abandoned" : "alive",
    );
    const taken = abandoned.slice(0, rowsPerClaimMax);
    for (const { id } of taken) await endLease(database, id, { state: "waiting" });
    const mayRun = (job: Job | undefined) =>
      job !== undefined && (job.where === "anyNode" || nodeId === null || seeker.isLeader);
    const claims: Claim[] = [];
    for (const { lane, names, free } of lanes) {
      const rows = await nextJobs(database, {
        names: names.filter((name) => mayRun(jobs.get(name))),
        running: alive.filter(({ name }) => jobs.get(name)?.lane.name === lane),
        after: lastTurns.get(lane) ?? "",
        free,
        limit: Math.min(free, rowsPerClaimMax - claims.length),
        now,
      });
      for (const row of rows) {
        lastTurns.set(lane, row.queue);
        const { attemptsMax } = jobOf(row);
        if (row.attempt < attemptsMax) claims.push(await grantLease(database, row, seeker));
        else await park(tx, row, `The last of ${attemptsMax} attempts was interrupted.`);
      }
    }
    return { claims, taken };
  }

  async function report(
    tx: WriteTransaction,
    row: JobsTable,
    request: Exclude<JobRequest, ClaimRequest>,
  ): Promise<void> {
    const { database } = tx;
    const { id, attempt } = row;
    const now = clock.now();
    switch (request.kind) {
      case "renew":
        return updateJob(database, id, { lease_until: now + leaseMs, ...request.progress });
      case "save": {
        const { index, chunk } = request;
        // The answer was lost, and the worker asks again.
        if (index < row.chunks_saved) return;
        assert(index === row.chunks_saved, "a job saves its chunks one after the other");
        await updateJob(database, id, { chunks_saved: index + 1 });
        return runHook(tx, row, "save", { chunk });
      }
      case "finish":
        await completeJob(database, { id, now });
        return runHook(tx, row, "finish", { result: request.result });
      case "fail": {
        // PostgreSQL can't store a zero byte, and an error can quote anything.
        const reason = request.reason.slice(0, reasonLengthMax).replaceAll("\0", "");
        if (request.isFinal) return park(tx, row, reason);
        return endLease(database, id, { state: "waiting", reason, due_at: now + retryDelayMs(attempt) });
      }
      case "giveBack":
        return endLease(database, id, { state: "waiting", attempt: attempt - 1 });
    }
  }

  return async (request) => {
    if (request.kind === "claim") {
      const { value, position } = await store.write((tx) => claim(tx, request), { queue });
      for (const { id: jobId, name: job, worker: from } of value.taken)
        log("info", "took over a job", { event: "job-taken-over", jobId, job, from });
      return { claims: value.claims, isLost: false, position };
    }
    const { value, position } = await store.write(
      async (tx) => {
        const row = await heldJob(tx.database, request.lease);
        if (row !== null) await report(tx, row, request);
        return { claims: [], isLost: row === null };
      },
      { queue: request.kind === "finish" ? queue : null },
    );
    return { ...value, position };
  };
}
