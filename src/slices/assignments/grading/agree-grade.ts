import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, manages } from "#slices/courses/api.ts";
import { gradesSubmission } from "../policy.ts";
import { gradesMovedByGrading } from "../release/changed-grades.ts";
import { SubmittedWork } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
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
import { requireBothGrades } from "./two-graders.ts";

/** Turns two different grades into one, or changes the final grade. Either grader or an instructor can do it. */
export const agreeGrade = operation({
  name: "assignments.agreeGrade",
  summary: "Sets the grade that two graders agreed on.",
  kind: "command",
  assistantsMay: "give grades",
  input: GradeInput,
  output: SubmittedWork,
  policy: gradesSubmission,
  refusals: { ...gradeRefusals, grades_missing: "failed_precondition", single_grader: "failed_precondition" },
  changesGrades: gradesMovedByGrading,
  async handle({ input, found: { row, access }, actor, tx, now, newId, emit, slices }) {
    const by = changedBy(actor);
    const context = { tx, now, by, newId, emit, slices };
    const toGrade = await workToGrade(context, row, input);
    if (toGrade.workflow === "single")
      throw new Refusal(
        "single_grader",
        "This assignment needs only one grader. Grade the submission directly.",
      );
    const given = await gradesGiven(tx, row.id);
    const isGrader = given.some(({ graderId }) => graderId === by);
    if (!isGrader && !manages(access))
      throw new Refusal("not_grader", "Only the two graders or an instructor can set the agreed grade.", {
        kind: "forbidden",
      });
    // A final grade can still be corrected once the graders have moved on to another attempt.
    if (!(await hasFinalGrade(tx, toGrade))) requireBothGrades(given, toGrade.attempt);
    const grade = await givenGrade(context, toGrade, input);
    await gradeWork(context, toGrade, { ...input, grade, kind: "agreed" });
    return workAfterGrading(context, toGrade);
  },
});
