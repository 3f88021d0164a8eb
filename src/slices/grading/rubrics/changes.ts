/** What a change does to a rubric's criteria, and to the scores that were given with it. */

import { cleanLine } from "#base/folding.ts";
import type { Database } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { fromHundredths, toHundredths } from "#shared/grade-totals/points.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { loadAdjustments } from "../adjustments.ts";
import { startOf, sumOf } from "../deductions/deducted.ts";
import { bestOf, type Choice, type Criterion, moveGrade } from "../rubric.ts";
import { scaledTestsByHand } from "../scaled-scores.ts";
import { scorePoints } from "../scores.ts";
import type { RubricRow, Score } from "../tables.ts";
import type { CriterionInput } from "./schema.ts";
import { addsToTests, currentRubric } from "./versions.ts";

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

/**
 * Returns a function that gives each of `scores` under another rubric, or null if it has no levels that fit. A group member keeps
 * their difference from the levels' points. `scores` has all scores of its submissions.
 */
export async function loadScoreMover(
  database: Database,
  activity: ActivityRow,
  scores: readonly Score[],
  { criteria, version, points_max_hundredths: max }: RubricRow,
) {
  const adjustmentOf = await loadAdjustments(database, activity, scores);
  const current = await currentRubric(database, activity.id);
  const isWholeGrade = bestOf(criteria) === max;
  return (score: Score): Score | null => {
    const choices = scaledByCriterion(score, current, criteria);
    const move = moveGrade(criteria, { choices, ...score });
    if (move.hundredths === null) return null;
    const tests_by_hand = isWholeGrade
      ? score.tests_by_hand
      : scaledTestsByHand(score, max - bestOf(criteria));
    const moved = { ...score, tests_by_hand, levels: choices, hundredths_max: max, rubric_version: version };
    const applied = score.deductions?.applied ?? [];
    const deducted = sumOf(applied);
    const { difference, total } = adjustmentOf(score);
    // If a grader gave zero although the levels or the tests give points, that was deliberate, so the zero stays.
    const isOwnZero = score.is_adjusted && (difference === 0 || addsToTests(current));
    if (score.replaces_tests && (difference < 0 || isOwnZero) && total <= deducted) return moved;
    const whole = (start: number) => ({
      ...moved,
      ...scorePoints(Math.min(Math.max(0, start), max + deducted), applied),
      replaces_tests: true,
    });
    const start = startOf(move) + difference;
    if (isWholeGrade) return whole(start);
    // Points on top of tests stop at the maximum, so they can't make up for the group's deductions.
    const isAboveMax = total > Math.max(score.hundredths_max, max);
    if (score.replaces_tests && difference > 0 && isAboveMax) return whole(total);
    return { ...moved, ...scorePoints(start, applied), replaces_tests: false };
  };
}

/**
 * Points between levels were scaled with the whole grade, which is right while it stays with the `earlier` rubric. Under the new
 * criteria, they keep their share of their own criterion instead.
 */
function scaledByCriterion(
  score: Score,
  earlier: RubricRow | null,
  criteria: readonly Criterion[],
): readonly Choice[] {
  const choices = score.levels ?? [];
  if (earlier?.version !== score.rubric_version || earlier.points_max_hundredths === score.hundredths_max)
    return choices;
  return choices.map((choice) => {
    const worthIn = (all: readonly Criterion[]) =>
      bestOf(all.filter(({ criterionId }) => criterionId === choice.criterionId));
    const shareOfGrade = score.exact_shares?.[choice.criterionId];
    if (choice.points === undefined || shareOfGrade === undefined || worthIn(earlier.criteria) === 0)
      return choice;
    const share = (shareOfGrade * earlier.points_max_hundredths) / worthIn(earlier.criteria);
    return { ...choice, points: fromHundredths(Math.round(share * worthIn(criteria))) };
  });
}
