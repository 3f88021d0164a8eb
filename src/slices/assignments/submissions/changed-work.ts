/**
 * The version check for graders. It says who changed the submission in the meantime, without revealing a student whose name is
 * hidden.
 */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { requireVersion } from "#slices/courses/api.ts";
import type { NameView } from "#slices/grading/api.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";

/** Refuses with `stale_version` if the submission or its grade has changed since the grader saw it. */
export async function requireUnchanged(
  db: Kysely<AssignmentsTables>,
  work: SubmissionsTable,
  { seen, names }: { readonly seen: number; readonly names: NameView },
): Promise<void> {
  const version = names.versionOf(work);
  if (version === seen) return;
  if (names.hidesNames && !(await isGrader(db, work)))
    throw new Refusal(
      "stale_version",
      `${names.nameOf(work.student_id, work.id)} changed this submission in the meantime. Check the latest version (${version}), then try again.`,
      { kind: "conflict" },
    );
  await requireVersion(db, "this submission or its grade", { ...work, version }, seen);
}

/** Whether the last change was made by a grader, whose name is no secret. */
async function isGrader(db: Kysely<AssignmentsTables>, work: SubmissionsTable): Promise<boolean> {
  const grade = await db
    .selectFrom("grades")
    .select("submission_id")
    .where("submission_id", "=", work.id)
    .where("graded_by", "=", work.updated_by)
    .limit(1)
    .executeTakeFirst();
  const provisional = await db
    .selectFrom("provisional_grades")
    .select("submission_id")
    .where("submission_id", "=", work.id)
    .where("grader_id", "=", work.updated_by)
    .limit(1)
    .executeTakeFirst();
  return grade !== undefined || provisional !== undefined;
}
