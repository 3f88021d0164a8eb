/** What one grade and the final grade of two graders have in common. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { personField } from "#kernel/declare/person-field.ts";
import { nextVersion, versionField } from "#slices/courses/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { deductionIdsField } from "../deductions/deductions.ts";
import { acceptRequest } from "../regrade-requests/answer-regrade-request.ts";
import { requireUnchanged } from "../submissions/changed-work.ts";
import {
  feedbackField,
  pointsField,
  type SubmittedWork,
  submissionIdField,
} from "../submissions/submission-schema.ts";
import { workOf } from "../submissions/work.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import {
  adjustedBy,
  type GivenGrade,
  type GradeContext,
  type PlannedGrade,
  putGrades,
  requireGradable,
} from "./grade-writer.ts";
import {
  acceptsField,
  adjustmentsMax,
  ChosenLevelInput,
  criteriaMax,
  type GradingWorkflow,
  reasonField,
} from "./grading-schema.ts";
import { gradingRow } from "./grading-settings.ts";
import { type NameView, nameView } from "./pseudonyms.ts";

export const GradeInput = z.strictObject({
  submissionId: submissionIdField,
  studentId: personField("the student, to make sure that the grade goes to the right person").optional(),
  points: pointsField.optional(),
  levels: z
    .array(ChosenLevelInput)
    .max(criteriaMax)
    .optional()
    .meta({ description: "A level for each criterion of the rubric, instead of points." }),
  feedback: feedbackField.default(""),
  version: versionField("the submission"),
  reason: reasonField.default(""),
  replacesLevels: z.boolean().default(false).meta({
    description: "With points: whether they can replace a grade given with the rubric.",
  }),
  waivesLateness: z.boolean().default(false).meta({
    description: "Whether to skip the late deduction for this submission.",
  }),
  adjustments: z
    .array(z.strictObject({ studentId: personField("the member"), points: pointsField }))
    .max(adjustmentsMax)
    .default([])
    .meta({ description: "For group work: members whose points differ from the group's." }),
  deductionIds: deductionIdsField,
  accepts: acceptsField,
});
export type GradeInput = z.output<typeof GradeInput>;

/** Reasons to refuse a grade. */
export const gradeRefusals = {
  stale_version: "conflict",
  rubric_changing: "conflict",
  withdrawn: "failed_precondition",
  graded_by_rubric: "failed_precondition",
  not_grader: "forbidden",
  regrade_request_answered: "failed_precondition",
  grade_unchanged: "failed_precondition",
} as const;

export interface WorkToGrade {
  readonly work: SubmissionsTable;
  readonly assignment: AssignmentsTable;
  readonly names: NameView;
  readonly workflow: GradingWorkflow;
}

/** The submission to grade. Refuses if there is nothing to grade, or if it has changed since the grader saw it. */
export async function workToGrade(
  tx: Kysely<AssignmentsTables>,
  work: SubmissionsTable,
  { studentId, version }: Pick<GradeInput, "studentId" | "version">,
): Promise<WorkToGrade> {
  const names = await nameView(tx, work.assignment_id, [work.student_id]);
  requireGradable(work, { studentId, names });
  await requireUnchanged(tx, work, { seen: version, names });
  const assignment = await assignmentRow(tx, work.assignment_id);
  const { workflow } = await gradingRow(tx, assignment);
  return { work, assignment, names, workflow };
}

/** Makes this the grade of everyone the submission counts for. */
export async function gradeWork(
  context: GradeContext,
  { work, assignment, names }: WorkToGrade,
  given: Pick<GradeInput, "adjustments" | "reason" | "waivesLateness" | "accepts"> & {
    readonly grade: GivenGrade;
    readonly kind: PlannedGrade["kind"];
  },
): Promise<void> {
  const hundredthsMax = assignment.points_max_hundredths;
  const adjusted = await adjustedBy(context.tx, work, given.adjustments, { names, hundredthsMax });
  await putGrades(context, { ...given, assignment, work, adjusted });
  if (given.accepts !== undefined) await acceptRequest(context, work, given.accepts);
}

/** Increases the version of a submission, so that others who have it open notice. */
export async function markAsChanged(
  { tx, by, now }: Pick<GradeContext, "tx" | "by" | "now">,
  work: SubmissionsTable,
): Promise<SubmissionsTable> {
  const moved = nextVersion(work, by, now);
  await tx.updateTable("submissions").set(moved).where("id", "=", work.id).execute();
  return { ...work, ...moved };
}

/** The graded submission with its new version. */
export async function workAfterGrading(
  { tx, by, now }: Pick<GradeContext, "tx" | "by" | "now">,
  { work, assignment }: WorkToGrade,
): Promise<SubmittedWork> {
  const [output] = await workOf(tx, assignment, [await markAsChanged({ tx, by, now }, work)]);
  return present(output, "one row makes one submission");
}

/** Which of the two grades exist, who gave them and for which attempt. */
export async function gradesGiven(tx: Kysely<AssignmentsTables>, submissionId: string) {
  return tx
    .selectFrom("provisional_grades")
    .select(["place", "grader_id as graderId", "attempt"])
    .where("submission_id", "=", submissionId)
    .orderBy("place")
    .execute();
}
