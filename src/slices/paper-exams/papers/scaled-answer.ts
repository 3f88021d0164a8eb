/** What a grade becomes when its question gets other points. Pure. */

import { deduct } from "#slices/grading/api.ts";
import type { AnswerRow } from "../tables.ts";

/** The columns of an answer that depend on its question's points. */
export type AnswerPoints = Pick<
  AnswerRow,
  "hundredths" | "hundredths_max" | "start_hundredths" | "deductions" | "exact_shares"
>;

// The tiny addend keeps an exact half from rounding down.
const pointsAt = (share: number, hundredthsMax: number) => Math.round(share * hundredthsMax + 1e-9);

/**
 * The grader's points and each deduction keep their share of the maximum. The shares are stored unrounded, so changing
 * the points back loses nothing, even from 0.
 */
export function scaledAnswer(answer: AnswerPoints, hundredths_max: number): AnswerPoints {
  const { hundredths_max: earlierMax, start_hundredths } = answer;
  const exact_shares: Record<string, number> = {};

  /** Null if it was given out of 0 points, which have no shares. */
  function scaled(key: string, hundredths: number): number | null {
    const stored = answer.exact_shares?.[key];
    // A stored share that doesn't fit is from before someone changed the grade.
    const isCurrent = stored !== undefined && pointsAt(stored, earlierMax) === hundredths;
    if (!isCurrent && earlierMax === 0) return null;
    const share = isCurrent ? stored : hundredths / earlierMax;
    exact_shares[key] = share;
    return pointsAt(share, hundredths_max);
  }

  const start =
    scaled("start", Math.min(start_hundredths ?? earlierMax, earlierMax)) ??
    Math.min(start_hundredths ?? hundredths_max, hundredths_max);
  const applied = (answer.deductions?.applied ?? []).map((each) => ({
    ...each,
    hundredths: scaled(each.deductionId, each.hundredths) ?? each.hundredths,
  }));
  return {
    ...deduct(start, applied),
    hundredths_max,
    start_hundredths: start === hundredths_max ? null : start,
    exact_shares,
  };
}
