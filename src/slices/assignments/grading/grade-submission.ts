import type { Kysely } from "kysely";
import { invalidField } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { submissionProvisionallyGraded } from "../events.ts";
import { gradesSubmission } from "../policy.ts";
import { gradesMovedByGrading } from "../release/changed-grades.ts";
import { alreadyAgreed } from "../submissions/submission.ts";
import { SubmittedWork } from "../submissions/submission-schema.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { givenGrade } from "./given-grade.ts";
import {
  GradeInput,
  gradeRefusals,
  gradesGiven,
  gradeWork,
  hasFinalGrade,
  workAfterGrading,
  workToGrade,
} from "./grade-work.ts";
import type { AttemptOfWork } from "./grade-writer.ts";
import type { GivenGrade } from "./grader-part.ts";
import { gradersOf } from "./grading-settings.ts";
import { placeFor } from "./two-graders.ts";

/**
 * Grades an attempt. The version protects against a newer attempt and another grader. The grade stays private
 * until it is released, and can be corrected afterwards. If there are two graders, this is one of two grades, and there
 * is no final one until they agree.
 */
export const gradeSubmission = operation({
  name: "assignments.gradeSubmission",
  summary:
    "Grades a submission with points or rubric levels, and feedback. Students see the grade once it's released.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: GradeInput,
  output: SubmittedWork,
  policy: gradesSubmission,
  refusals: {
    ...gradeRefusals,
    already_agreed: "failed_precondition",
    first_grade_missing: "failed_precondition",
  },
  changesGrades: gradesMovedByGrading,
  async handle({ input, found: { row }, actor, tx, now, newId, emit, slices }) {
    const by = changedBy(actor);
    const context = { tx, now, by, newId, emit, slices };
    const toGrade = await workToGrade(context, row, input);
    const { work, assignment, workflow } = toGrade;
    const grade = await givenGrade(context, toGrade, input);
    if (workflow === "single") await gradeWork(context, toGrade, { ...input, grade, kind: "graded" });
    else {
      const given = await gradesGiven(tx, work.id);
      if (await hasFinalGrade(tx, toGrade)) throw alreadyAgreed();
      if (input.accepts !== undefined)
        throw invalidField("accepts", "Only the final grade of both graders can accept a regrade request.");
      if (input.testPointsByHand !== undefined)
        throw invalidField(
          "testPointsByHand",
          "Only the final grade of both graders can replace the tests' score.",
        );
      // A grader has one grade for a submission. Only a newer attempt may replace one that isn't agreed yet.
      const later = given.find(({ graderId, attempt }) => graderId === by && attempt > toGrade.attempt);
      if (later !== undefined && !(await hasFinalGrade(tx, { ...toGrade, attempt: later.attempt })))
        throw invalidField(
          "attempt",
          "You've graded a later attempt. Agree on its grade before you grade this one.",
        );
      const graders = await gradersOf(tx, assignment.id);
      await putProvisionalGrade(tx, toGrade, {
        ...grade,
        place: placeFor(by, { workflow, graders, given }),
        by,
        now,
      });
      emit(submissionProvisionallyGraded, {
        assignmentId: work.assignment_id,
        courseId: work.course_id,
        submissionId: work.id,
      });
    }
    return workAfterGrading(context, toGrade);
  },
});

async function putProvisionalGrade(
  tx: Kysely<AssignmentsTables>,
  { work, attempt }: AttemptOfWork,
  grade: GivenGrade & { readonly place: "first" | "second"; readonly by: string; readonly now: number },
): Promise<void> {
  const row = {
    grader_id: grade.by,
    attempt,
    points_hundredths: grade.hundredths,
    levels: grade.levels,
    deductions: grade.deductions,
    rubric_version: grade.rubricVersion,
    feedback: grade.feedback,
    graded_at: grade.now,
  };
  await tx
    .insertInto("provisional_grades")
    .values({
      submission_id: work.id,
      place: grade.place,
      assignment_id: work.assignment_id,
      course_id: work.course_id,
      ...row,
    })
    .onConflict((conflict) => conflict.columns(["submission_id", "place"]).doUpdateSet(row))
    .execute();
}
