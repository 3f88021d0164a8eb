/** Jobs as admins see them: a list, and what they can do. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Job, Lane, Recipient } from "../declare/job.ts";
import { cutPage, decodeCursor } from "../declare/paging.ts";
import type { Slice } from "../declare/slice.ts";
import type { Step } from "../declare/step.ts";
import type { EventLogTables, JobsTable } from "../events/event-log-tables.ts";
import { inputNames, type JobProgress, progressOf } from "./progress.ts";

type JobState = JobProgress["state"];

export interface JobEntry extends JobProgress {
  readonly name: string;
  /** The number of attempts. */
  readonly attempt: number;
  readonly dueAt: number;
  /** Why the last attempt failed. */
  readonly reason: string | null;
  readonly createdAt: number;
  readonly finishedAt: number | null;
}

/** A page of jobs, newest first, optionally only those in one state. */
export async function jobPage(
  database: Database,
  query: {
    readonly state?: JobState | undefined;
    readonly limit: number;
    readonly cursor?: string | undefined;
  },
): Promise<{ items: JobEntry[]; nextCursor: string | null }> {
  let select = tablesOf<EventLogTables>(database).selectFrom("jobs").selectAll().orderBy("id", "desc");
  if (query.state !== undefined) select = select.where("state", "=", query.state);
  if (query.cursor !== undefined) {
    const [before] = decodeCursor(query.cursor, ["text"]);
    select = select.where("id", "<", before);
  }
  const rows = await select.limit(query.limit + 1).execute();
  return cutPage(rows, query.limit, (row) => [row.id], entryOf);
}

/** The number of open and parked jobs by state, for the metrics. */
export async function countOpenJobs(
  database: Database,
): Promise<Readonly<Record<"waiting" | "running" | "parked", number>>> {
  const rows = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .select(({ fn }) => ["state", fn.countAll<number>().as("jobs")])
    .where("state", "in", ["waiting", "running", "parked"])
    .groupBy("state")
    .execute();
  const count = (state: JobState) => Number(rows.find((row) => row.state === state)?.jobs ?? 0);
  return { waiting: count("waiting"), running: count("running"), parked: count("parked") };
}

/** The number of jobs that only wait for a worker, not for their time. */
export async function countDueJobs(database: Database, now: number): Promise<number> {
  const { due } = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .select(({ fn }) => fn.countAll<number>().as("due"))
    .where("state", "=", "waiting")
    .where("due_at", "<=", now)
    .executeTakeFirstOrThrow();
  return Number(due);
}

/** For each kind of job that waits for a worker, when the oldest one became due. */
export function oldestDueJobs(database: Database, now: number): Promise<{ name: string; dueAt: number }[]> {
  return tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .select(({ fn }) => ["name", fn.min("due_at").as("dueAt")])
    .where("state", "=", "waiting")
    .where("due_at", "<=", now)
    .groupBy("name")
    .execute();
}

/** The number of jobs with outside effects that wait until the school is opened. */
export async function countHeldJobs(database: Database, slices: readonly Slice[]): Promise<number> {
  const jobs = slices.flatMap((slice) => slice.jobs ?? []).filter(({ discard }) => discard !== undefined);
  const { held } = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .select(({ fn }) => fn.countAll<number>().as("held"))
    .where("state", "=", "waiting")
    .where(
      "name",
      "in",
      jobs.map(({ name }) => name),
    )
    .executeTakeFirstOrThrow();
  return Number(held);
}

/** Returns a job, or null. */
export async function findJob(database: Database, id: string): Promise<JobEntry | null> {
  const row = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .selectAll()
    .where("id", "=", id)
    .executeTakeFirst();
  return row === undefined ? null : entryOf(row);
}

/**
 * Restarts a job now, with all its attempts, if it's parked, canceled or waiting for its next attempt. A job that is
 * planned for later keeps its time.
 */
export async function requeueJob(database: Database, id: string, now: number): Promise<void> {
  await tablesOf<EventLogTables>(database)
    .updateTable("jobs")
    .set({ state: "waiting", attempt: 0, due_at: now, finished_at: null })
    .where("id", "=", id)
    .where((each) =>
      each.or([
        each("state", "in", ["parked", "cancelled"]),
        each("state", "=", "waiting").and("attempt", ">", 0),
      ]),
    )
    .execute();
}

/** Cancels a job. If it's running, its worker stops it and the result isn't saved. */
export async function withdrawJob(database: Database, id: string, now: number): Promise<void> {
  await tablesOf<EventLogTables>(database)
    .updateTable("jobs")
    .set({ state: "cancelled", worker: null, lease_until: null, finished_at: now })
    .where("id", "=", id)
    .where("state", "in", ["waiting", "running", "parked"])
    .execute();
}

/** Cancels a job and tells its slice. A parked job has told it already. */
export async function abortJob<Tables>(
  step: Step<Tables>,
  slices: readonly Slice[],
  id: string,
  reason = "Canceled by an admin.",
): Promise<void> {
  const row = await tablesOf<EventLogTables>(step.tx)
    .selectFrom("jobs")
    .select(["name", "input"])
    .where("id", "=", id)
    .where("state", "in", ["waiting", "running"])
    .executeTakeFirst();
  await withdrawJob(step.tx, id, step.now);
  if (row === undefined) return;
  const given = { input: row.input, reason, isCanceled: true };
  await jobNamed(slices, row.name)?.fail?.({ ...step, ...given } as never);
}

/** Cancels the waiting and running jobs of a course in one lane, whichever slice they belong to. */
export async function abortCourseJobs<Tables>(
  step: Step<Tables>,
  slices: readonly Slice[],
  { courseId, lane, reason }: { readonly courseId: string; readonly lane: Lane; readonly reason: string },
): Promise<void> {
  const jobs = slices.flatMap((slice) => slice.jobs ?? []).filter((job) => job.lane.name === lane.name);
  if (jobs.length === 0) return;
  const rows = await tablesOf<EventLogTables>(step.tx)
    .selectFrom("jobs")
    .select("id")
    .where("state", "in", ["waiting", "running"])
    .where(
      "name",
      "in",
      jobs.map(({ name }) => name),
    )
    .where(inputNames(courseId))
    .execute();
  for (const { id } of rows) await abortJob(step, slices, id, reason);
}

/** Who gets the email that a job sends. Null for other jobs. */
export async function recipientOf(
  database: Database,
  slices: readonly Slice[],
  { id, name }: Pick<JobEntry, "id" | "name">,
): Promise<Recipient | null> {
  const recipient = jobNamed(slices, name)?.recipient;
  if (recipient === undefined) return null;
  const db = tablesOf<EventLogTables>(database);
  const { input } = await db
    .selectFrom("jobs")
    .select("input")
    .where("id", "=", id)
    .executeTakeFirstOrThrow();
  return recipient(db as never, input as never);
}

/** The declaration of a job, if this version knows it. */
export function jobNamed(slices: readonly Slice[], name: string): Job | undefined {
  return slices.flatMap((slice) => slice.jobs ?? []).find((job) => job.name === name);
}

function entryOf(row: JobsTable): JobEntry {
  return {
    ...progressOf(row),
    name: row.name,
    attempt: row.attempt,
    dueAt: row.due_at,
    reason: row.reason,
    createdAt: row.created_at,
    finishedAt: row.finished_at,
  };
}
