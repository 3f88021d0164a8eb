import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { both, type Policy } from "#kernel/declare/policy.ts";
import { changedBy, type FoundRow, idField } from "#slices/courses/api.ts";
import { currentRubric } from "#slices/grading/api.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { type AssignmentsTable, operation } from "../tables.ts";
import { putRubric } from "./rubric-change.ts";
import { rubricOf } from "./rubrics.ts";
import { rubricVersionField, takesPointsField } from "./set-rubric.ts";

/** Instructors of both courses. */
const teachesBoth: Policy<
  { readonly assignmentId: string; readonly fromAssignmentId: string },
  FoundRow<AssignmentsTable>
> = {
  claim: "teaches the courses of both assignments",
  async decide(question) {
    const target = await isStaffOfAssignment.decide(question);
    if (!target.allowed) return target;
    const input = { assignmentId: question.input.fromAssignmentId };
    return both(target, await isStaffOfAssignment.decide({ ...question, input }));
  },
};

/** Copies the rubric of another assignment. Later changes to one don't affect the other. */
export const copyRubric = operation({
  name: "assignments.copyRubric",
  summary: "Copies the rubric from another assignment.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    fromAssignmentId: idField("the assignment to copy the rubric from"),
    version: rubricVersionField,
    takesPoints: takesPointsField,
  }),
  output: Rubric,
  policy: teachesBoth,
  refusals: {
    stale_version: "conflict",
    rubric_changing: "conflict",
    rubric_sum: "failed_precondition",
    points_below_grade: "failed_precondition",
    no_rubric: "failed_precondition",
  },
  async handle({ input, found: { row: assignment }, actor, tx, now, newId }) {
    const source = await currentRubric(tx, input.fromAssignmentId);
    if (source === null) throw new Refusal("no_rubric", "That assignment has no rubric.");
    const criteria = source.criteria.map((criterion) => ({
      ...criterion,
      criterionId: newId(),
      levels: criterion.levels.map((level) => ({ ...level, levelId: newId() })),
    }));
    const { version: seen, takesPoints } = input;
    const by = changedBy(actor);
    return rubricOf(tx, await putRubric(tx, { assignment, criteria, seen, takesPoints, by, now }));
  },
});
