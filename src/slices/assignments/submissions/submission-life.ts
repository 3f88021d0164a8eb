/** Deletes drafts, attempts and extensions with their course. */
import type { Step } from "#kernel/declare/step.ts";
import { draftFiles } from "../drafts/drafts.ts";
import type { AssignmentsTables } from "../tables.ts";
import { attemptRows, furtherFiles } from "./attempts.ts";

const rowsPurgedAtOnce = 80;

/**
 * Deletes a limited number of rows. Returns whether there are more. Must run before submissions and assignments are
 * deleted.
 */
export async function purgeSubmissionData(step: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  return (
    (await purgeAttempts(step, courseId)) ||
    (await purgeMembers(step, courseId)) ||
    (await purgeDraftFiles(step, courseId)) ||
    (await purgeByCourse(step, courseId))
  );
}

async function purgeAttempts(step: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  const ofCourse = step.tx
    .selectFrom("assignments")
    .innerJoin("submissions", "submissions.assignment_id", "assignments.id")
    .select("submissions.id as id")
    .where("assignments.course_id", "=", courseId);
  const match = { submission_id: ofCourse };
  return (await furtherFiles.drop(step, match)) > 0 || (await attemptRows.drop(step, match)) > 0;
}

async function purgeMembers({ tx }: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  const members = await tx
    .selectFrom("submission_members")
    .innerJoin("submissions", "submissions.id", "submission_members.submission_id")
    .select(["submission_id as id", "submission_members.attempt as attempt"])
    .distinct()
    .where("submissions.course_id", "=", courseId)
    .limit(1)
    .execute();
  for (const { id, attempt } of members)
    await tx
      .deleteFrom("submission_members")
      .where("submission_id", "=", id)
      .where("attempt", "=", attempt)
      .execute();
  return members.length > 0;
}

async function purgeDraftFiles(step: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  const ofCourse = step.tx.selectFrom("assignments").select("id").where("course_id", "=", courseId);
  return (await draftFiles.drop(step, { assignment_id: ofCourse })) > 0;
}

async function purgeByCourse({ tx }: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  const assignments = await tx
    .selectFrom("submission_drafts")
    .innerJoin("assignments", "assignments.id", "submission_drafts.assignment_id")
    .select(["submission_drafts.assignment_id as id", "owner_key"])
    .where("assignments.course_id", "=", courseId)
    .limit(rowsPurgedAtOnce)
    .execute();
  for (const { id, owner_key } of assignments)
    await tx
      .deleteFrom("submission_drafts")
      .where("assignment_id", "=", id)
      .where("owner_key", "=", owner_key)
      .execute();
  if (assignments.length > 0) return true;
  const extensions = await tx
    .selectFrom("assignment_extensions")
    .innerJoin("assignments", "assignments.id", "assignment_extensions.assignment_id")
    .select("assignment_extensions.id as id")
    .where("assignments.course_id", "=", courseId)
    .limit(rowsPurgedAtOnce)
    .execute();
  for (const { id } of extensions)
    await tx.deleteFrom("assignment_extensions").where("id", "=", id).execute();
  if (extensions.length > 0) return true;
  const moved = await tx
    .selectFrom("moved_attempts")
    .select(["submission_id", "attempt"])
    .where("course_id", "=", courseId)
    .limit(rowsPurgedAtOnce)
    .execute();
  for (const { submission_id, attempt } of moved)
    await tx
      .deleteFrom("moved_attempts")
      .where("submission_id", "=", submission_id)
      .where("attempt", "=", attempt)
      .execute();
  return moved.length > 0;
}
