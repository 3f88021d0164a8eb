/** The records of copies: what was requested, the progress and the result. */
import type { Kysely } from "kysely";
import type { JobType } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { type JobProgress, jobAbout } from "#kernel/jobs/progress.ts";
import { courseNameOf } from "../course/courses.ts";
import type { CourseCopy } from "../schema.ts";
import type { CourseCopiesTable, CoursesTables } from "../tables.ts";

export const makeCopyType: JobType<{ copyId: string }> = { name: "courses.makeCopy" };

/**
 * Ends a copy that can't be completed, with a reason for people to read. Its code is free immediately, and `emptyTrash`
 * deletes what was copied so far.
 */
export async function endCopy(
  { tx, now }: Pick<Step<CoursesTables>, "tx" | "now">,
  copyId: string,
  reason: string,
): Promise<void> {
  const ended = await tx
    .updateTable("course_copies")
    .set({ state: "failed", reason, ended_at: now })
    .where("id", "=", copyId)
    .where("ended_at", "is", null)
    .returning("course_id")
    .execute();
  for (const { course_id } of ended)
    await tx.updateTable("courses").set({ code_key: course_id }).where("id", "=", course_id).execute();
}

/** The records for the API, in the given order. */
export async function copiesOf(
  db: Kysely<CoursesTables>,
  rows: readonly CourseCopiesTable[],
): Promise<CourseCopy[]> {
  const ids = rows.flatMap((row) => [row.source_id, row.course_id]);
  const courses =
    ids.length === 0
      ? []
      : await db
          .selectFrom("courses")
          .select(["id", "code", "term", "title"])
          .where("id", "in", ids)
          .execute();
  const names = new Map(courses.map((course) => [course.id, courseNameOf(course)]));
  const jobs = new Map<string, JobProgress | null>();
  for (const { id, ended_at } of rows)
    if (ended_at === null) jobs.set(id, await jobAbout(db, [makeCopyType], id));
  return rows.map((row) => ({
    copyId: row.id,
    source: names.get(row.source_id) ?? null,
    course: row.state === "failed" ? null : (names.get(row.course_id) ?? null),
    choices: [...row.choices],
    shiftDays: row.shift_days,
    state: row.state,
    done: row.done,
    total: row.total,
    reason: row.reason,
    askedAt: row.asked_at,
    endedAt: row.ended_at,
    notes: [...row.notes],
    job: jobs.get(row.id) ?? null,
  }));
}
