import type { Kysely } from "kysely";
import { changedBy } from "#slices/courses/api.ts";
import { submissionMarked } from "../events.ts";
import { gradesSubmission } from "../policy.ts";
import { alreadyAgreed } from "../submissions/submission.ts";
import { SubmittedWork } from "../submissions/submission-schema.ts";
import { type AssignmentsTables, operation, type SubmissionsTable } from "../tables.ts";
import { type GivenMark, givenMark } from "./grade-writer.ts";
import { markersOf } from "./grading-settings.ts";
import { gradeWork, MarkInput, markedWork, markRefusals, marksGiven, workToMark } from "./mark-work.ts";
import { placeFor } from "./marking.ts";

/**
 * Grades the latest attempt. The version protects against a newer attempt and another grader. The grade stays private
 * until it is released, and can be corrected afterwards. If there are two graders, this is one of two grades, and there
 * is no final one until they agree.
 */
export const gradeSubmission = operation({
  name: "assignments.gradeSubmission",
  summary:
    "Grades a submission with points or rubric levels, and feedback. Students see the grade once it's released.",
  kind: "command",
  leavesWorkAlone: true,
  input: MarkInput,
  output: SubmittedWork,
  policy: gradesSubmission,
  refusals: {
    ...markRefusals,
    already_agreed: "failed_precondition",
    first_mark_missing: "failed_precondition",
  },
  async handle({ input, found: { row }, actor, tx, now, newId, emit }) {
    const toMark = await workToMark(tx, row, input);
    const { work, assignment, marking } = toMark;
    const mark = await givenMark(tx, assignment, input);
    const by = changedBy(actor);
    if (marking === "single")
      await gradeWork({ tx, now, by, newId, emit }, toMark, { ...input, mark, kind: "graded" });
    else {
      const given = await marksGiven(tx, work.id);
      if (await hasGrade(tx, work)) throw alreadyAgreed();
      const markers = await markersOf(tx, assignment.id);
      await putMark(tx, work, { ...mark, place: placeFor(by, { marking, markers, given }), by, now });
      emit(submissionMarked, {
        assignmentId: work.assignment_id,
        courseId: work.course_id,
        submissionId: work.id,
      });
    }
    return markedWork({ tx, now, by }, toMark);
  },
});

/** Whether the latest attempt has a final grade. */
async function hasGrade(tx: Kysely<AssignmentsTables>, work: SubmissionsTable): Promise<boolean> {
  const row = await tx
    .selectFrom("grades")
    .select("attempt")
    .where("submission_id", "=", work.id)
    .where("attempt", "=", work.attempt)
    .limit(1)
    .executeTakeFirst();
  return row !== undefined;
}

async function putMark(
  tx: Kysely<AssignmentsTables>,
  work: SubmissionsTable,
  mark: GivenMark & { readonly place: "first" | "second"; readonly by: string; readonly now: number },
): Promise<void> {
  const row = {
    marker_id: mark.by,
    attempt: work.attempt,
    points_hundredths: mark.hundredths,
    levels: mark.levels,
    rubric_version: mark.rubricVersion,
    feedback: mark.feedback,
    marked_at: mark.now,
  };
  await tx
    .insertInto("marks")
    .values({
      submission_id: work.id,
      place: mark.place,
      assignment_id: work.assignment_id,
      course_id: work.course_id,
      ...row,
    })
    .onConflict((conflict) => conflict.columns(["submission_id", "place"]).doUpdateSet(row))
    .execute();
}
