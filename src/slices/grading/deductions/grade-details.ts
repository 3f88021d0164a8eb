/** Deductions and points between levels, for grading with AI, which must not lose them. */
import type { GivenGrade } from "#contributions/gradable.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { fromHundredths } from "#shared/grade-totals/points.ts";
import type { AnswerScore } from "../answer-scores.ts";
import { type DeductedPoints, shownDeductions } from "./deducted.ts";

/** The `details` of a grade, to spread into it. */
export function detailsOf(grade: DeductedPoints, levels: GivenGrade["levels"]): Pick<GivenGrade, "details"> {
  if (grade.deductions === null && levels.every(({ points }) => points === undefined)) return {};
  const { startPoints, deductions } = shownDeductions(grade);
  return { details: { startPoints, deductionIds: deductions.map(({ deductionId }) => deductionId) } };
}

/** Refuses to replace a grade that has details. */
export function requireNoDetails(earlier: GivenGrade | null): void {
  if (earlier?.details !== undefined)
    throw new Refusal(
      "grade_by_hand",
      "This grade has deductions or points between levels. Open the original to change it.",
    );
}

/** The grade that a person gave for an answer, as it would be given again. Null if they left the points to the key. */
export function givenIn(score: AnswerScore | null): GivenGrade | null {
  if (score?.source !== "grader") return null;
  const levels = (score.chosen_levels ?? []).map(
    ({ criterionId, levelId, note, points, isBetweenLevels }) => ({
      criterionId,
      levelId,
      note,
      ...(isBetweenLevels && { points }),
    }),
  );
  return {
    points: fromHundredths(score.hundredths),
    levels,
    feedback: score.feedback,
    ...detailsOf(score, levels),
  };
}

/** The same grade as the input of a command that grades an answer. */
export function inputOf({ points, levels, feedback, details }: GivenGrade) {
  return {
    points: levels.length > 0 ? null : (details?.startPoints ?? points),
    levels,
    comment: feedback,
    deductionIds: details?.deductionIds ?? [],
  };
}
