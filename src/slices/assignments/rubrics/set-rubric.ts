import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { gradesOfActivity } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import {
  CriterionInput,
  criteriaMax,
  criteriaOf,
  rubricsInForce,
  toHundredths,
} from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { pointsField } from "../submissions/submission-schema.ts";
import { type AssignmentsTable, type AssignmentsTables, operation } from "../tables.ts";
import { putRubric } from "./rubric-change.ts";
import { rubricOf } from "./rubrics.ts";

export const rubricVersionField = z.int().min(0).meta({
  description:
    "The version of the rubric, or of its proposed change, that you last read. 0 if there was none.",
});
export const takesPointsField = z.boolean().default(false).meta({
  description: "Whether to set the assignment's points to the rubric's total when it's applied.",
});

const RubricChange = z.strictObject({
  version: rubricVersionField,
  criteria: z.array(CriterionInput).max(criteriaMax).meta({ description: "Empty to remove the rubric." }),
  takesPoints: takesPointsField,
  testPoints: pointsField.default(0).meta({
    description: "The points that are left to automatic tests. The rubric's points are added to their score.",
  }),
});
export const rubricField = RubricChange.optional().meta({
  description: "A rubric to save in the same step, as with `setRubric`.",
});

/**
 * Creates or changes the rubric of an assignment. If nothing was graded with an earlier one, it applies immediately.
 * Otherwise it is a proposal: the preview shows which grades would change, and applying it changes them. Criteria and
 * levels with the same ids keep their grades.
 */
export const setRubric = operation({
  name: "assignments.setRubric",
  summary: "Creates or changes the rubric of an assignment. If grades would change, this creates a proposal.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField, ...RubricChange.shape }),
  output: Rubric,
  policy: isStaffOfAssignment,
  refusals: {
    stale_version: "conflict",
    rubric_changing: "conflict",
    rubric_sum: "failed_precondition",
    points_below_grade: "failed_precondition",
  },
  changesGrades: gradesOfActivity,
  async handle(context) {
    return rubricOf(context.tx, await saveRubric(context, context.found.row, context.input));
  },
});

/** Stores the rubric, or a proposal. That can change the assignment's points and version. */
async function saveRubric(
  { actor, tx, now, newId }: Step<AssignmentsTables> & { readonly actor: Actor },
  assignment: AssignmentsTable,
  input: z.output<typeof RubricChange>,
) {
  const { current, next } = await rubricsInForce(tx, assignment.id);
  const known = [...(current?.criteria ?? []), ...(next?.criteria ?? [])];
  const criteria = criteriaOf(input.criteria, known, newId);
  const { version: seen, takesPoints } = input;
  const testHundredths = toHundredths(input.testPoints);
  return putRubric(tx, {
    assignment,
    criteria,
    seen,
    takesPoints,
    testHundredths,
    by: changedBy(actor),
    now,
  });
}

/** Saves the rubric that came with an assignment's settings, if any. Returns the assignment as it is then. */
export async function withRubric(
  step: Step<AssignmentsTables> & { readonly actor: Actor },
  assignment: AssignmentsTable,
  rubric: z.output<typeof rubricField>,
): Promise<AssignmentsTable> {
  if (rubric === undefined) return assignment;
  await saveRubric(step, assignment, rubric);
  return assignmentRow(step.tx, assignment.id);
}
