/** Notes what is out of date. Many requests for the same thing become one update. */
import { type Kysely, sql } from "kysely";
import type { Lane } from "#kernel/declare/job.ts";
import type { SkillsTables, SkillUpdatesTable } from "../tables.ts";

/** Edits come in bursts, and the search index needs a moment to follow them. */
export const settlingMs = 3_000;

/** An upgrade or a new model starts a job for every course. Uploads, imports and erasures must not wait for those. */
export const skillsLane: Lane = { name: "skills", runningMax: 2 };

export interface UpdateRequest {
  readonly courseId: string;
  readonly kind: SkillUpdatesTable["kind"];
  readonly studentId?: string;
  /** Milliseconds UTC. If an update is already waiting, the earlier time counts. */
  readonly dueAt: number;
}

export async function requestUpdate(
  tx: Kysely<SkillsTables>,
  { courseId, kind, studentId = "", dueAt }: UpdateRequest,
): Promise<void> {
  await tx
    .insertInto("skill_updates")
    .values({ course_id: courseId, kind, person_id: studentId, due_at: dueAt, requests: 1 })
    .onConflict((conflict) =>
      conflict.columns(["course_id", "kind", "person_id"]).doUpdateSet({
        due_at: sql`case when excluded.due_at < skill_updates.due_at then excluded.due_at else skill_updates.due_at end`,
        requests: sql`skill_updates.requests + 1`,
      }),
    )
    .execute();
}

/** Removes a request, unless it was made again since `seen` was read. Returns whether it did. */
export async function completeUpdate(tx: Kysely<SkillsTables>, seen: SkillUpdatesTable): Promise<boolean> {
  const { numDeletedRows } = await tx
    .deleteFrom("skill_updates")
    .where("course_id", "=", seen.course_id)
    .where("kind", "=", seen.kind)
    .where("person_id", "=", seen.person_id)
    .where("requests", "=", seen.requests)
    .where("due_at", "=", seen.due_at)
    .executeTakeFirstOrThrow();
  return numDeletedRows > 0n;
}

/** After an instructor has edited a skill: questions are matched again, and the class is recomputed. */
export async function requestCourseUpdates(
  tx: Kysely<SkillsTables>,
  courseId: string,
  now: number,
): Promise<void> {
  for (const kind of ["skills", "class"] as const)
    await requestUpdate(tx, { courseId, kind, dueAt: now + settlingMs });
}
