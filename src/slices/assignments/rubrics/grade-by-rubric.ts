/** Grades with a rubric that another slice keeps. */

import {
  bestOf,
  type Choice,
  type ChosenLevel,
  chosenLevels,
  pointsOfChoices,
  toHundredths,
} from "#slices/grading/api.ts";
import type { Rubric } from "../grading/grading-schema.ts";

/** The share of the rubric's points, and the levels as they are now. Refuses unknown, missing and duplicate choices. */
export function gradeByRubric(
  rubric: Rubric["criteria"],
  choices: readonly Choice[],
): { readonly share: number; readonly chosen: ChosenLevel[] } {
  const criteria = rubric.map((criterion) => ({
    ...criterion,
    levels: criterion.levels.map((level) => ({ ...level, hundredths: toHundredths(level.points) })),
  }));
  return {
    share: pointsOfChoices(criteria, choices) / (bestOf(criteria) || 1),
    chosen: chosenLevels(criteria, choices),
  };
}
