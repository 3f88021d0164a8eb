/** The rubric of a question, as an instructor sends it and as it travels in an export. */

import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import {
  bestOf,
  Criterion,
  CriterionInput,
  criteriaMax,
  criteriaOf,
  requireSound,
  shownCriteria,
} from "#slices/grading/api.ts";
import type { QuestionRow } from "../tables.ts";

const criteriaField = z.array(CriterionInput).max(criteriaMax);

export const rubricField = z
  .strictObject({ criteria: criteriaField.meta({ description: "Empty to remove the rubric." }) })
  .meta({ id: "PaperRubricInput" })
  .optional()
  .meta({
    description:
      "It's scaled to the question's points. Left out, it stays. Grades keep the levels that they have.",
  });

/** The column `criteria` of a question after it's saved. */
export function criteriaAfter(
  rubric: z.output<typeof rubricField>,
  earlier: QuestionRow | undefined,
  newId: () => string,
): QuestionRow["criteria"] {
  if (rubric === undefined) return earlier?.criteria ?? null;
  if (rubric.criteria.length === 0) return null;
  const criteria = criteriaOf(rubric.criteria, earlier?.criteria ?? [], newId);
  const best = bestOf(criteria);
  if (best === 0) throw invalidField("questions", "A rubric needs a level with more than 0 points.");
  requireSound(criteria, best);
  return criteria;
}

/** A file can only bring a rubric that is within the limits of one that is sent. */
export const portableCriteria = z
  .array(Criterion)
  .refine((criteria) => criteriaField.safeParse(shownCriteria(criteria)).success, "A rubric isn't valid.")
  .nullable()
  .default(null);
