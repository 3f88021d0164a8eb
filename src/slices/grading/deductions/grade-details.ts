/** Deductions and points between levels, for the page that grades with AI. It shows neither, and must not lose them. */
import type { GivenGrade } from "#contributions/gradable.ts";
import { Refusal } from "#kernel/declare/errors.ts";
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
