/** What a grade becomes when its question gets other points. Pure. */

import { type AnswerScore, deduct, startOf } from "#slices/grading/api.ts";

/** What depends on the question's points in a score. */
export type AnswerPoints = Pick<AnswerScore, "hundredths" | "hundredths_max" | "deductions" | "exact_shares">;

// The tiny addend keeps an exact half from rounding down.
const pointsAt = (share: number, hundredthsMax: number) => Math.round(share * hundredthsMax + 1e-9);

/**
 * The grader's points and each deduction keep their share of the maximum. The shares are stored unrounded, so changing
 * the points back loses nothing, even from 0.
 */
export function scaledAnswer<Given extends AnswerPoints>(answer: Given, hundredths_max: number): Given {
  const earlierMax = answer.hundredths_max;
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

  // Version 0.4 kept no shares. For a question of 0 points, the update has put what was given before in `unscaled`.
  const start =
    scaled("start", Math.min(startOf(answer), earlierMax)) ??
    Math.min(answer.exact_shares?.unscaled ?? hundredths_max, hundredths_max);
  const applied = (answer.deductions?.applied ?? []).map((each) => ({
    ...each,
    hundredths: scaled(each.deductionId, each.hundredths) ?? each.hundredths,
  }));
  return { ...answer, ...deduct(start, applied), hundredths_max, exact_shares };
}
