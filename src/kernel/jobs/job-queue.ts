/** The queue for commands. A job is a row, written in the command's transaction. */

import type { JsonObject } from "#base/json.ts";
import { tagOf } from "#engines/caller.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { startSpan } from "#engines/telemetry/spans.ts";
import type { EnqueueOptions, JobType } from "../declare/job.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { EventLogTables, JobsTable } from "../events/event-log-tables.ts";

type Values = { id: string; name: string; input: JsonObject; dueAt: number; now: number; queue: string };

const insert = prepared<EventLogTables>()((db, p: Parameter<Values>) =>
  db.insertInto("jobs").values({
    id: p("id"),
    name: p("name"),
    input: p("input"),
    state: "waiting",
    attempt: 0,
    due_at: p("dueAt"),
    fence: 0,
    created_at: p("now"),
    queue: p("queue"),
    chunks_saved: 0,
  }),
);

/** Adds a job and returns its id. It starts at `notBefore`, or as soon as its turn comes. */
export async function enqueueJob<Input extends JsonObject>(
  database: Database,
  job: EnqueueOptions & {
    readonly id: string;
    readonly type: JobType<Input>;
    readonly input: Input;
    readonly now: number;
    /** The caller whose command or job adds it. */
    readonly causedBy?: string | null | undefined;
  },
): Promise<string> {
  const { id, type, input, now, notBefore = now } = job;
  const courseId = job.courseId ?? input.courseId;
  const person = job.causedBy == null ? "" : ` ${tagOf(job.causedBy)}`;
  await insert(database, {
    id,
    name: type.name,
    input,
    dueAt: notBefore,
    now,
    queue: job.batchId ?? (typeof courseId === "string" ? courseId : type.name) + person,
  });
  // The job gets a trace of its own, because it can start days later. Its id leads from one to the other.
  startSpan(`enqueue ${type.name}`, { "lyceum.job.id": id }).end();
  return id;
}

/** The tag of the person who has caused a job, also through other jobs. A subscriber can name them as `personTag` in the input. */
export function causeOf({ queue, input }: JobsTable): string | null {
  return typeof input.personTag === "string" ? input.personTag : (/ (#\w+)$/.exec(queue)?.[1] ?? null);
}

/** Whose share a job uses: its person's, or else that of its course or batch. Jobs for the whole school have no owner. */
export function ownerOf(row: JobsTable): string | null {
  return causeOf(row) ?? (row.queue === row.name ? null : row.queue);
}

/**
 * For work that only needs to be done once, however often it's asked for: gives the course's job that hasn't started
 * yet this input. Returns false if there is none, so that one must be added. In a command or job, add it with the course
 * as its `batchId`, or it would wait in the person's queue.
 */
export async function updateWaitingJob<Input extends JsonObject & { readonly courseId: string }>(
  database: Database,
  type: JobType<Input>,
  input: Input,
): Promise<boolean> {
  const { numUpdatedRows } = await tablesOf<EventLogTables>(database)
    .updateTable("jobs")
    .set({ input })
    .where("state", "=", "waiting")
    .where("name", "=", type.name)
    .where("queue", "=", input.courseId)
    .where("attempt", "=", 0)
    .executeTakeFirstOrThrow();
  return numUpdatedRows > 0n;
}
