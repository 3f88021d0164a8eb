/**
 * A group member's own points, as a difference from the group's. Only each member's score is stored, so the group's points
 * follow from the chosen levels, or else from the members whose score isn't adjusted. If those differ, it's what most of them got.
 */

import type { Database } from "#engines/store/port.ts";
import { toHundredths } from "#shared/grade-totals/points.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { chosenLevels } from "./chosen-levels.ts";
import { startOf } from "./deductions/deducted.ts";
import { addsToTests, selectRubrics } from "./rubrics/versions.ts";
import type { RubricRow, Score } from "./tables.ts";

interface Adjustment {
  /** How much more the member has than the group. 0 without points of their own. */
  readonly difference: number;
  /** The member's points with tests, before deductions. */
  readonly total: number;
}

const attemptOf = ({ work_id, attempt }: Score) => `${work_id} ${attempt}`;

/** Returns a function that gives the `Adjustment` of a grader's score. `scores` must have all scores of that score's submission. */
export async function loadAdjustments(database: Database, activity: ActivityRow, scores: readonly Score[]) {
  const rubrics = scores.some((each) => each.rubric_version !== null)
    ? await selectRubrics(database).where("activity_id", "=", activity.id).execute()
    : [];
  const byAttempt = Map.groupBy(scores, attemptOf);
  return (score: Score): Adjustment => {
    const parts = byAttempt.get(attemptOf(score)) ?? [];
    const testsOf = ({ student_id, hundredths_max, tests_by_hand }: Score) => {
      if (tests_by_hand !== null) return tests_by_hand.hundredths;
      const tests = parts.find((each) => each.source === "tests" && each.student_id === student_id);
      return Math.min(Math.max(0, tests?.hundredths ?? 0), hundredths_max + (tests?.extra_hundredths ?? 0));
    };
    const totalOf = (each: Score) => startOf(each) + (each.replaces_tests ? 0 : testsOf(each));
    const total = totalOf(score);
    const totals = parts
      .filter(
        (each) =>
          each.source === "grader" && !each.is_adjusted && each.rubric_version === score.rubric_version,
      )
      .map(totalOf);
    const rubric = rubrics.find(({ version }) => version === score.rubric_version);
    if (rubric !== undefined) {
      const { hundredths, matches } = pointsByLevels(score, rubric, testsOf(score));
      // A score that stayed with an earlier rubric doesn't say which later maximums it was scaled to.
      if (rubric.state !== "past" || totals.length === 0 || totals.some(matches))
        return { total, difference: matches(total) ? 0 : total - hundredths };
    }
    return { total, difference: total - (mostCommon(totals) ?? total) };
  };
}

/** What the score's levels give at its present maximum, with the tests if the rubric leaves points to them. */
function pointsByLevels(score: Score, rubric: RubricRow, tests: number) {
  const { criteria, points_max_hundredths: max } = rubric;
  const factor = max === 0 ? 1 : score.hundredths_max / max;
  const levels = chosenLevels(criteria, score.levels ?? []);
  // Points between levels were scaled with the score.
  const exact = levels.reduce(
    (sum, { points, isBetweenLevels }) => sum + toHundredths(points) * (isBetweenLevels ? 1 : factor),
    addsToTests(rubric) ? tests : 0,
  );
  // The score and each value between levels can be off by half a hundredth from rounding, both before and after scaling.
  const roundings = factor === 1 ? 0 : 1 + levels.filter((level) => level.isBetweenLevels).length;
  return {
    hundredths: Math.round(exact),
    matches: (total: number) => Math.abs(total - exact) <= (roundings * (1 + factor)) / 2,
  };
}

/** The most common value. In a tie, the highest wins, because members more often get less than their group than more. */
function mostCommon(values: readonly number[]): number | undefined {
  const countOf = (value: number) => values.filter((each) => each === value).length;
  return values.toSorted((one, other) => countOf(other) - countOf(one) || other - one)[0];
}
