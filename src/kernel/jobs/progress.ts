/** The progress of a job, as part of a slice's own read. That read's policy decides who sees it. */

import { sql } from "kysely";
import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import type { EventLogTables, JobsTable } from "../events/event-log-tables.ts";

export const jobStateField = z
  .enum(["waiting", "running", "done", "parked", "cancelled"])
  .meta({ id: "JobState", description: "The state of the job." });

/** A job's progress for the API. It leaves out why a job failed, because an error can quote anything. Only admins see the reason. */
export const JobProgress = z
  .object({
    id: z.string(),
    state: jobStateField,
    fraction: z.number().nullable().meta({ description: "From 0 to 1. Null if the job hasn't said." }),
    sentence: serverText.nullable().meta({ description: 'How far the job is, such as "40 of 120 grades".' }),
  })
  .meta({ id: "JobProgress" });
export type JobProgress = z.output<typeof JobProgress>;

/** The field `job` of a read's output. */
export const jobField = JobProgress.nullable().meta({
  description: "The background job that is working on this. Null if there is none, or it's done.",
});

/** The progress of a job for the API. */
export function progressOf({ id, state, fraction = null, sentence = null }: JobsTable): JobProgress {
  return state === "done" ? { id, state, fraction: 1, sentence: null } : { id, state, fraction, sentence };
}

/** Whether the job that `jobAbout` found won't continue automatically. Null means that its row is gone. */
export function hasStopped(job: JobProgress | null): boolean {
  return job === null || job.state === "parked" || job.state === "cancelled";
}

/** The newest job of these types that isn't done and has `id` in its input, or null. */
export async function jobAbout(
  database: Database,
  types: readonly { readonly name: string }[],
  id: string,
): Promise<JobProgress | null> {
  const names = types.map(({ name }) => name);
  const row = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .selectAll()
    .where("state", "in", ["waiting", "running", "parked", "cancelled"])
    .where("name", "in", names)
    .where(inputNames(id))
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return row === undefined ? null : progressOf(row);
}

/** The job with this id, or null if it's done or its row is gone. */
export async function jobProgress(database: Database, id: string): Promise<JobProgress | null> {
  const row = await tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .selectAll()
    .where("id", "=", id)
    .executeTakeFirst();
  return row === undefined || row.state === "done" ? null : progressOf(row);
}

/** A condition for jobs that have this id anywhere in their input. */
export function inputNames(id: string) {
  return sql<boolean>`input like ${`%${JSON.stringify(id)}%`}`;
}
