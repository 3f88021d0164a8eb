/** What automatic tests need to know about a submission, and how their score gets into its grade. */

import type { Kysely } from "kysely";
import type { Deciding } from "#contributions/gradable.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { datesOfWork } from "../deadlines/extensions.ts";
import { deduct } from "../deductions/deducted.ts";
import { assignmentRows } from "../policy.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import type { AssignmentsTables } from "../tables.ts";
import { allowedWork, latestAttempts } from "./gradable.ts";
import { markAsChanged } from "./grade-work.ts";
import { gradesOf, putGrades } from "./grade-writer.ts";

/** A submission's dates and attempts, oldest first, or null. With `studentId`, only what that student may know. */
export async function loadHistory(database: Database, submissionId: string, studentId: string | null) {
  const db = tablesOf<AssignmentsTables>(database);
  const work = await db
    .selectFrom("submissions")
    .selectAll()
    .where("id", "=", submissionId)
    .executeTakeFirst();
  const [assignment] = work === undefined ? [] : await assignmentRows.byIds(db, [work.assignment_id]);
  if (work === undefined || assignment === undefined) return null;
  const attempts = await db
    .selectFrom("submission_attempts")
    .select(["submission_id", "attempt", "received_at"])
    .where("submission_id", "=", submissionId)
    .orderBy("attempt")
    .execute();
  const { ownsAttempt } = await loadParticipation(db, [submissionId]);
  const grade = (await gradesOf(db, submissionId)).get(studentId ?? "");
  return {
    assignment,
    dates: await datesOfWork(db, assignment, work),
    attempts: attempts.filter((each) => studentId === null || ownsAttempt(studentId, each)),
    /** The attempt whose grade the student can see. */
    releasedAttempt: grade === undefined || grade.released_at === null ? null : grade.attempt,
  };
}

/** The latest attempts of an assignment's submissions that aren't withdrawn, in the order of their ids. */
export function latestAttemptsAfter(
  database: Database,
  assignmentId: string,
  afterId: string,
  limit: number,
) {
  return latestAttempts(tablesOf<AssignmentsTables>(database), assignmentId, undefined)
    .select(["work.id as submissionId", "work.attempt"])
    .where("work.id", ">", afterId)
    .orderBy("work.id")
    .limit(limit)
    .execute();
}

/**
 * Sets the points that deductions are taken from. Deductions, feedback, a waived late deduction and the differences
 * within a group stay. Refuses someone who may not grade it.
 */
export async function setStartPoints(
  database: Database,
  deciding: Deciding,
  submissionId: string,
  hundredths: number,
): Promise<void> {
  const db: Kysely<AssignmentsTables> = tablesOf(database);
  const { work, context } = await allowedWork(db, deciding, submissionId);
  const assignment = await assignmentRow(db, work.assignment_id);
  const earlier = [...(await gradesOf(db, submissionId)).values()]
    .filter(({ attempt }) => attempt === work.attempt)
    .sort((a, b) => b.raw_hundredths - a.raw_hundredths);
  const [best] = earlier;
  const points = deduct(hundredths, best?.deductions?.applied ?? []);
  const gain = points.hundredths - (best?.raw_hundredths ?? 0);
  await putGrades(context, {
    assignment,
    work,
    grade: { ...points, levels: null, rubricVersion: null, feedback: best?.feedback ?? "" },
    kind: "graded",
    reason: "",
    waivesLateness: earlier.some((grade) => grade.late_waived),
    adjusted: new Map(earlier.map((grade) => [grade.student_id, Math.max(0, grade.raw_hundredths + gain)])),
  });
  await markAsChanged(context, work);
}
