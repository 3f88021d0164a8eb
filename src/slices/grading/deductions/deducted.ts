/** What deductions do to a grade. Giving a grade, changing a deduction and changing a rubric all ask here. */
import { z } from "zod";
import { fromHundredths } from "#shared/grade-totals/points.ts";

const Applied = z.object({
  deductionId: z.string(),
  title: z.string(),
  hundredths: z.number(),
  /**
   * Set once the deduction was scaled: its unrounded share of the maximum. It's copied from the shared list of deductions, so
   * that both round alike the next time.
   */
  exactShare: z.number().nullable().optional(),
});
/** A deduction as it was when it was applied. */
export type Applied = z.output<typeof Applied>;

/** The deductions of one grade, as they are stored with it. */
export const Deducted = z.object({
  applied: z.array(Applied).readonly(),
  /** What couldn't be taken off, because a grade stops at 0. It's needed if a deduction gets smaller. */
  excessHundredths: z.number(),
});
export type Deducted = z.output<typeof Deducted>;

/** Points after their deductions. */
export interface DeductedPoints {
  readonly hundredths: number;
  /** Null if there are none. */
  readonly deductions: Deducted | null;
}

/** A deduction in a grade, for the API. */
export const AppliedDeduction = z
  .object({
    deductionId: z.string(),
    title: z.string(),
    points: z.number().meta({ description: "The points that it takes off." }),
  })
  .meta({ id: "AppliedDeduction" });
export type AppliedDeduction = z.output<typeof AppliedDeduction>;

/** The fields that explain the deductions of a grade. */
export const deductionFields = {
  deductions: z.array(AppliedDeduction),
  startPoints: z.number().meta({ description: "The points that the deductions were taken from." }),
} as const;

/**
 * Points that a grader adds to one grade, or takes from it, are stored as a deduction without an id. So they are scaled, and
 * outlast a new rubric or test score, as deductions do.
 */
export const withExtraPoints = (applied: readonly Applied[], hundredths: number): readonly Applied[] =>
  hundredths === 0 ? applied : [...applied, { deductionId: "", title: "", hundredths: -hundredths }];

/** Those points, or 0. */
export const extraPointsIn = ({ deductions }: Pick<DeductedPoints, "deductions">) =>
  fromHundredths(0 - (appliedIn(deductions, "")?.hundredths ?? 0));

/** What these deductions take off together. */
export const sumOf = (applied: readonly Applied[]) =>
  applied.reduce((sum, { hundredths }) => sum + hundredths, 0);

/** Takes deductions off some points, down to 0. */
export function deduct(startHundredths: number, applied: readonly Applied[]): DeductedPoints {
  const left = startHundredths - sumOf(applied);
  return {
    hundredths: Math.max(0, left),
    deductions: applied.length === 0 ? null : { applied, excessHundredths: Math.max(0, -left) },
  };
}

/** The points before the deductions. */
export function startOf({ hundredths, deductions }: DeductedPoints): number {
  return deductions === null
    ? hundredths
    : hundredths + sumOf(deductions.applied) - deductions.excessHundredths;
}

/** A deduction as it is now. `current` is null if it was deleted. */
export interface DeductionChange {
  readonly deductionId: string;
  readonly current: Applied | null;
}

/** The deduction with this id in a grade, if it has it. */
export function appliedIn(deductions: Deducted | null, deductionId: string): Applied | undefined {
  return deductions?.applied.find((each) => each.deductionId === deductionId);
}

/** The deductions of a grade after one has changed. Null if it doesn't have that one, or is up to date. */
export function appliedAfter(
  deductions: Deducted | null,
  { deductionId, current }: DeductionChange,
): Applied[] | null {
  const old = appliedIn(deductions, deductionId);
  if (old === undefined || (old.title === current?.title && old.hundredths === current.hundredths))
    return null;
  return (deductions?.applied ?? []).flatMap((each) => (each === old ? (current ?? []) : each));
}

/** A grade after one of its deductions has changed. Null as for `appliedAfter`. */
export function afterChange(
  grade: DeductedPoints,
  change: DeductionChange,
  hundredthsMax: number,
): DeductedPoints | null {
  const applied = appliedAfter(grade.deductions, change);
  if (applied === null) return null;
  const after = deduct(startOf(grade), applied);
  // A group member with points of their own can be above the group's start.
  return {
    ...after,
    hundredths: Math.min(after.hundredths, Math.max(hundredthsMax, hundredthsMax - sumOf(applied))),
  };
}

/** The deductions of a grade for the API. */
export function shownDeductions(grade: DeductedPoints): {
  deductions: AppliedDeduction[];
  startPoints: number;
} {
  return {
    deductions: (grade.deductions?.applied ?? [])
      .filter(({ deductionId }) => deductionId !== "")
      .map(({ deductionId, title, hundredths }) => ({
        deductionId,
        title,
        points: fromHundredths(hundredths),
      })),
    startPoints: fromHundredths(startOf(grade)),
  };
}
