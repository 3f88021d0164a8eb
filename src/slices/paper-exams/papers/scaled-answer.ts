/** What a grade becomes when its question gets other points. Pure. */

import { type AnswerScore, deduct, scaledParts, startOf } from "#slices/grading/api.ts";

/** What depends on the question's points in a score. */
export type AnswerPoints = Pick<AnswerScore, "hundredths" | "hundredths_max" | "deductions" | "exact_shares">;

/**
 * The grader's points and each deduction keep their share of the maximum. The shares are stored unrounded, so changing
 * the points back loses nothing, even from 0.
 */
export function scaledAnswer<Given extends AnswerPoints>(answer: Given, hundredths_max: number): Given {
  const earlierMax = answer.hundredths_max;
  const given = Math.min(startOf(answer), earlierMax);
  const { start, applied, exact_shares } = scaledParts(answer, [earlierMax, hundredths_max], given);
  // A score out of 0 points may have no share. It then gets `unscaled`, the points that it had earlier, or else all of them.
  const unscaled = Math.min(answer.exact_shares?.unscaled ?? hundredths_max, hundredths_max);
  return {
    ...answer,
    ...deduct("start" in exact_shares ? start : unscaled, applied),
    hundredths_max,
    exact_shares,
  };
}
