import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { CriterionInput, criteriaMax, Rubric } from "../grading/grading-schema.ts";
import { teachesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { putRubric } from "./rubric-change.ts";
import { criteriaOf, rubricOf, rubricsInForce } from "./rubrics.ts";

export const rubricVersionField = z.int().min(0).meta({
  description:
    "The version of the rubric, or of its proposed change, that you last read. 0 if there was none.",
});
export const takesPointsField = z.boolean().default(false).meta({
  description: "Whether to set the assignment's points to the rubric's total when it's applied.",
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
  input: z.strictObject({
    assignmentId: assignmentIdField,
    version: rubricVersionField,
    criteria: z.array(CriterionInput).max(criteriaMax).meta({ description: "Empty to remove the rubric." }),
    takesPoints: takesPointsField,
  }),
  output: Rubric,
  policy: teachesAssignment,
  refusals: {
    stale_version: "conflict",
    rubric_changing: "conflict",
    rubric_sum: "failed_precondition",
    points_below_mark: "failed_precondition",
  },
  async handle({ input, found: { row: assignment }, actor, tx, now, newId }) {
    const { current, next } = await rubricsInForce(tx, assignment.id);
    const known = [...(current?.criteria ?? []), ...(next?.criteria ?? [])];
    const criteria = criteriaOf(input.criteria, merged(known), newId);
    const { version: seen, takesPoints } = input;
    const by = changedBy(actor);
    return rubricOf(tx, await putRubric(tx, { assignment, criteria, seen, takesPoints, by, now }));
  },
});

/** Criteria by id, with all levels of the current rubric and a proposal. */
function merged<C extends { readonly criterionId: string; readonly levels: readonly object[] }>(
  criteria: readonly C[],
): C[] {
  const byId = new Map<string, C>();
  for (const criterion of criteria) {
    const known = byId.get(criterion.criterionId);
    byId.set(criterion.criterionId, {
      ...criterion,
      levels: [...(known?.levels ?? []), ...criterion.levels],
    });
  }
  return [...byId.values()];
}
