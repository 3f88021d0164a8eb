/** Deletes attempts and the files of drafts with their course. */
import type { Step } from "#kernel/declare/step.ts";
import { draftFiles } from "../drafts/drafts.ts";
import type { AssignmentsTables } from "../tables.ts";
import { attemptRows, furtherFiles } from "./attempts.ts";

/** Deletes some of the attempts and draft files of a course. Returns whether there were any. Must run before its submissions are deleted. */
export async function purgeSubmittedFiles(step: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  return (await purgeAttempts(step, courseId)) || purgeDraftFiles(step, courseId);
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

async function purgeDraftFiles(step: Step<AssignmentsTables>, courseId: string): Promise<boolean> {
  const ofCourse = step.tx.selectFrom("assignments").select("id").where("course_id", "=", courseId);
  return (await draftFiles.drop(step, { assignment_id: ofCourse })) > 0;
}
