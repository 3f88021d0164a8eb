/** The rows of running jobs: who runs which job until when. Times come from the clock of the node that writes. */

import { present } from "#base/assert.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { fenced } from "../declare/fence.ts";
import type { Job } from "../declare/job.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { EventLogTables, JobsTable } from "../events/event-log-tables.ts";
import { causeOf, ownerOf } from "./job-queue.ts";
import type { Claim, Lease } from "./messages.ts";

/** How long the jobs of a lost node wait for another one. Long enough to outlast an election. */
export const leaseMs = 30_000;

const query = prepared<EventLogTables>();

const selectRunning = query((db) => db.selectFrom("jobs").selectAll().where("state", "=", "running"));

/** The jobs that are running on any node. */
export const runningJobs = (database: Database): Promise<JobsTable[]> => selectRunning(database, {});

const lockJob = query((db, p: Parameter<{ jobId: string }>) =>
  fenced(db, db.selectFrom("jobs").selectAll().where("id", "=", p("jobId"))),
);

/** The job's row, or null if the job has ended or was taken over. No one can take it until this transaction ends. */
export async function heldJob(database: Database, lease: Lease): Promise<JobsTable | null> {
  const [row] = await lockJob(database, lease);
  return row?.state === "running" && row.fence === lease.fence ? row : null;
}

/** What a worker knows when it looks for work. */
export interface Seeker {
  readonly worker: string;
  readonly holding: ReadonlySet<string>;
  /** Whether it's on the leader of a cluster. Never with PostgreSQL, where every node writes. */
  readonly isLeader: boolean;
  readonly now: number;
}

/** Whether no one is working on a running job anymore. A wrong "yes" costs an attempt, but the fence keeps it safe. */
export function isAbandoned(row: JobsTable, job: Job | undefined, seeker: Seeker): boolean {
  if (row.worker === seeker.worker) return !seeker.holding.has(row.id);
  return (row.lease_until ?? 0) <= seeker.now || (seeker.isLeader && job?.where === "leader");
}

const updateToRunning = query((db, p: Parameter<{ id: string; worker: string; until: number }>) =>
  db
    .updateTable("jobs")
    .set((eb) => ({
      state: "running",
      worker: p("worker"),
      lease_until: p("until"),
      attempt: eb("attempt", "+", 1),
      fence: eb("fence", "+", 1),
    }))
    .where("id", "=", p("id"))
    .returning(["attempt", "fence"]),
);

/** Gives a waiting job to a worker. The attempt counts now, so a job that crashes its node doesn't run forever. */
export async function grantLease(
  database: Database,
  row: JobsTable,
  { worker, now }: Seeker,
): Promise<Claim> {
  const [granted] = await updateToRunning(database, { id: row.id, worker, until: now + leaseMs });
  const { attempt, fence } = present(granted, "the job exists");
  return {
    jobId: row.id,
    name: row.name,
    input: row.input,
    attempt,
    fence,
    chunksSaved: row.chunks_saved ?? 0,
    owner: ownerOf(row),
    causedBy: causeOf(row),
  };
}

/** Ends a job that went well. */
export const completeJob = query((db, p: Parameter<{ id: string; now: number }>) =>
  db
    .updateTable("jobs")
    .set({ state: "done", reason: null, finished_at: p("now"), worker: null, lease_until: null })
    .where("id", "=", p("id")),
);

/** Changes a job's row. */
export async function updateJob(database: Database, id: string, change: Partial<JobsTable>): Promise<void> {
  await tablesOf<EventLogTables>(database).updateTable("jobs").set(change).where("id", "=", id).execute();
}

/** Takes a job away from its worker. */
export function endLease(database: Database, id: string, change: Partial<JobsTable>): Promise<void> {
  return updateJob(database, id, { ...change, worker: null, lease_until: null });
}
