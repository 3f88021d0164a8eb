/** What a score becomes when its work or question gets another maximum. Pure. */

import { fromHundredths, toHundredths } from "#shared/grade-totals/points.ts";
import { type Maxima, scaleExactly } from "#shared/grade-totals/scaling.ts";
import { type DeductedPoints, startOf } from "./deductions/deducted.ts";
import { addsToTests } from "./rubrics/versions.ts";
import { scorePoints } from "./scores.ts";
import type { RubricRow, Score } from "./tables.ts";

/** The grader's points, each deduction and any points between levels, each scaled by itself, with the shares to store. */
export function scaledParts(
  given: DeductedPoints & Partial<Pick<Score, "levels" | "exact_shares">>,
  maxima: Maxima,
  start = startOf(given),
) {
  const exact_shares: Record<string, number> = {};
  function scaled(key: string, before: number): number {
    const { hundredths, share } = scaleExactly(before, maxima, given.exact_shares?.[key]);
    if (share !== null) exact_shares[key] = share;
    return hundredths;
  }
  const applied = (given.deductions?.applied ?? []).map((each) => {
    const { hundredths, share } = scaleExactly(each.hundredths, maxima, each.exactShare);
    return { ...each, hundredths, exactShare: share };
  });
  // Levels get their points from the rubric, so only points between them are scaled.
  const levels = given.levels?.map((choice) =>
    choice.points === undefined
      ? choice
      : { ...choice, points: fromHundredths(scaled(choice.criterionId, toHundredths(choice.points))) },
  );
  return { start: scaled("start", start), applied, levels: levels ?? null, exact_shares };
}

/** What a grader gave for the tests, once the tests are worth `hundredthsMax`. It keeps its share of that. */
export function scaledTestsByHand(
  { tests_by_hand: given }: Score,
  hundredthsMax: number,
): Score["tests_by_hand"] {
  if (given === null) return null;
  const { hundredths } = scaleExactly(given.hundredths, [given.hundredthsMax, hundredthsMax]);
  return { hundredths, hundredthsMax };
}

/** A submission's score for the new maximum. If that comes from a `rubric` on top of tests, the tests are still worth what they were. */
export function scaledScore(score: Score, maxima: Maxima, rubric: RubricRow | null): Score {
  if (score.source === "tests" && addsToTests(rubric))
    return { ...score, hundredths_max: maxima[1], exact_shares: null };
  const { start, applied, ...columns } = scaledParts(score, maxima);
  const extra_hundredths =
    score.extra_hundredths && scaleExactly(score.extra_hundredths, maxima, undefined).hundredths;
  const testsWorth = score.tests_by_hand?.hundredthsMax ?? 0;
  return {
    ...score,
    ...columns,
    tests_by_hand: addsToTests(rubric)
      ? score.tests_by_hand
      : scaledTestsByHand(score, scaleExactly(testsWorth, maxima).hundredths),
    ...scorePoints(start, applied),
    extra_hundredths,
    hundredths_max: maxima[1],
  };
}
