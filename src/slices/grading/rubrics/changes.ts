/** What a change does to a rubric's criteria, and to the scores that were given with it. */

import { cleanLine } from "#base/folding.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { toHundredths } from "#shared/grade-totals/points.ts";
import { startOf } from "../deductions/deducted.ts";
import { bestOf, type Criterion, moveGrade } from "../rubric.ts";
import { scorePoints } from "../scores.ts";
import type { RubricRow, Score } from "../tables.ts";
import type { CriterionInput } from "./schema.ts";

/** The given criteria, with ids for new ones. Refuses ids that aren't in `present`, which can have several versions of a criterion. */
export function criteriaOf(
  given: readonly CriterionInput[],
  present: readonly Criterion[],
  newId: () => string,
): Criterion[] {
  const usedIds = new Set<string>();
  const once = (id: string, field: string) => {
    if (usedIds.has(id)) throw invalidField(field, "This id is used twice.");
    usedIds.add(id);
    return id;
  };
  return given.map((criterion, at) => {
    const before = present.filter(({ criterionId }) => criterionId === criterion.criterionId);
    if (criterion.criterionId !== undefined && before.length === 0)
      throw invalidField(
        `criteria.${at}.criterionId`,
        "The rubric doesn't have this criterion. Leave out the id to add a new one.",
      );
    const levelIds = before.flatMap(({ levels }) => levels.map(({ levelId }) => levelId));
    return {
      criterionId: once(criterion.criterionId ?? newId(), `criteria.${at}.criterionId`),
      title: cleanLine(criterion.title),
      description: criterion.description,
      levels: criterion.levels.map((level, levelAt) => {
        const field = `criteria.${at}.levels.${levelAt}.levelId`;
        if (level.levelId !== undefined && !levelIds.includes(level.levelId))
          throw invalidField(
            field,
            "The criterion doesn't have this level. Leave out the id to add a new one.",
          );
        return {
          levelId: once(level.levelId ?? newId(), field),
          title: cleanLine(level.title),
          description: level.description,
          hundredths: toHundredths(level.points),
        };
      }),
    };
  });
}

/** A score under another rubric. Null if it has to be graded again. */
export function movedScore(
  score: Score,
  { criteria, version, points_max_hundredths }: RubricRow,
): Score | null {
  const move = moveGrade(criteria, { choices: score.levels ?? [], ...score });
  if (move.hundredths === null) return null;
  return {
    ...score,
    ...scorePoints(startOf(move), move.deductions?.applied ?? []),
    hundredths_max: points_max_hundredths,
    replaces_tests: bestOf(criteria) === points_max_hundredths,
    rubric_version: version,
  };
}
