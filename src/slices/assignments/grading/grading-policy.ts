/** Who may do what with grades, regrade requests and feedback files. */

import { tablesOf } from "#engines/store/port.ts";
import { withFact, withReasons } from "#kernel/access/explain-policy.ts";
import {
  allow,
  both,
  type Decision,
  denyForbidden,
  denyNotFound,
  isPerson,
  type Question,
} from "#kernel/declare/policy.ts";
import { loadOverriddenAt } from "#slices/activities/api.ts";
import { type FoundRow, idField, studies, teaches } from "#slices/courses/api.ts";
import { requestRowsOf } from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { mayGradeSubmission, maySeeSubmission, submissionRows } from "../policy.ts";
import { studentsOf } from "../release/changed-grades.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";

export const feedbackFileIdField = idField("the returned file");

const feedbackFileRows = submissionRows.child({
  table: "feedback_files",
  noun: "file",
  idField: "feedbackFileId",
  parentId: (row) => row.submission_id,
});

async function hasReleasedGrade(
  found: FoundRow<SubmissionsTable>,
  question: Question<unknown>,
): Promise<Decision> {
  const { row, access } = found;
  const grades = await tablesOf<AssignmentsTables>(question.database)
    .selectFrom("grades")
    .select(["student_id", "released_at"])
    .where("submission_id", "=", row.id)
    .execute();
  if (grades.length === 0) return denyNotFound("submission");
  const seen = await maySeeSubmission(found, question);
  if (!seen.allowed) return seen;
  const own = grades.find(({ student_id }) => isPerson(question.actor, student_id));
  const released = own !== undefined && own.released_at !== null;
  const denial = teaches(access)
    ? denyForbidden("Students request regrades, and instructors answer them.")
    : denyNotFound("submission");
  const decision = studies(access) && released ? allow : denial;
  const facts = own === undefined ? { ownGrade: false } : { ownGrade: true, released };
  return both(seen, withFact(decision, "submission", row.id, facts));
}

/** Whether the student sees a grade from the gradebook for this submission, which may have none of its own. */
async function hasEnteredGrade(found: FoundRow<SubmissionsTable>, question: Question<unknown>) {
  const { actor, database, slices, now } = question;
  if (actor.kind !== "person" || slices === undefined || !studies(found.access)) return false;
  if (!(await studentsOf(database, found.row)).includes(actor.personId)) return false;
  const assignment = await assignmentRow(tablesOf(database), found.row.assignment_id);
  return (await loadOverriddenAt({ database, slices, now }, assignment, actor.personId)) !== null;
}

/** The student whose released grade it is. For them, a private grade doesn't exist. */
export const ownsGrade = submissionRows.policy(
  "is the student who got the released grade",
  async (found, question) => {
    const decision = await hasReleasedGrade(found, question);
    return !decision.allowed && (await hasEnteredGrade(found, question))
      ? maySeeSubmission(found, question)
      : decision;
  },
);

/** Anyone who may grade the submission that the regrade request is about. */
export const gradesRegradeRequest = requestRowsOf(submissionRows, "work_id").policy(
  "teaches the course of the regrade request",
  (found, question) => mayGradeSubmission({ ...found, row: found.parent }, question),
);

/** Anyone who may grade the submission that the file belongs to. */
export const gradesFeedbackFile = feedbackFileRows.policy(
  "teaches the submission's course",
  (found, question) => mayGradeSubmission({ ...found, row: found.parent }, question),
);

/** Instructors, and the students it counts for once their grade is released. */
export const seesFeedbackFile = feedbackFileRows.policy(
  "teaches the submission's course, or got the file back with a released grade",
  async (found, question) => {
    const work = { ...found, row: found.parent };
    const graded = await mayGradeSubmission(work, question);
    if (graded.allowed) return graded;
    const owned = withReasons(await hasReleasedGrade(work, question), graded);
    const { actor, database } = question;
    const { ownsFeedback } = await loadParticipation(tablesOf(database), [found.parent.id]);
    const isOwn = actor.kind === "person" && ownsFeedback(actor.personId, found.row);
    return owned.allowed && isOwn ? owned : withReasons(denyNotFound("file"), owned);
  },
);
