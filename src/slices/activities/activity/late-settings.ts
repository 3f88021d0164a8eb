/** An activity's late policy, between the API and its row. */

import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { fromHundredths, toHundredths } from "#shared/grade-totals/points.ts";
import type { LateDeduction } from "#shared/grade-totals/work-grade.ts";
import type { ActivityRow } from "../tables.ts";

/** No deduction, one for each started day, or a single one. */
export const LatePolicyKind = z.enum(["none", "per_day", "fixed"]).meta({ id: "LatePolicyKind" });
export type LatePolicyKind = z.output<typeof LatePolicyKind>;

const LateUnit = z.enum(["percent_of_grade", "percent_of_maximum", "points"]).meta({
  id: "LateUnit",
  description:
    "What is deducted: `latePercent` of the points earned, `latePercent` of the maximum, or `latePoints`.",
});
export type LateUnit = z.output<typeof LateUnit>;

export const CountedAttempt = z.enum(["best", "latest"]).meta({
  id: "CountedAttempt",
  description:
    "Which attempt counts, of those that have points: the best after late deductions, or the latest.",
});
export type CountedAttempt = z.output<typeof CountedAttempt>;

const pointsLimit = 100_000;

const percentField = (what: string) =>
  z
    .int()
    .min(0)
    .max(100)
    .meta({ description: `${what}, 0 to 100.` });

export const LateSettings = z.object({
  latePolicy: LatePolicyKind,
  latePercent: percentField("The percentage deducted for late submissions, per day or once"),
  lateFloorPercent: percentField("With `per_day`: the percentage that is never deducted"),
  lateUnit: LateUnit,
  latePoints: z
    .number()
    .min(0)
    .max(pointsLimit)
    .multipleOf(0.01)
    .meta({ description: "With the unit `points`: the points deducted, per day or once." }),
});
export type LateSettings = z.output<typeof LateSettings>;

export function lateSettingsOf(row: ActivityRow): LateSettings {
  return {
    latePolicy: row.late_policy,
    latePercent: row.late_percent,
    lateFloorPercent: row.late_floor_percent,
    lateUnit: row.late_unit,
    latePoints: fromHundredths(row.late_hundredths),
  };
}

/** The settings as columns. Refuses a deduction of nothing. */
export function lateColumnsOf(settings: LateSettings) {
  const { latePolicy } = settings;
  const lateUnit = latePolicy === "none" ? "percent_of_grade" : settings.lateUnit;
  const isInPoints = lateUnit === "points";
  const isInPercent = latePolicy !== "none" && !isInPoints;
  if (isInPercent && settings.latePercent === 0)
    throw invalidField(
      "latePercent",
      "Enter the percentage to deduct, from 1 to 100, or turn off late deductions.",
    );
  if (isInPoints && settings.latePoints === 0)
    throw invalidField("latePoints", "Enter the points to deduct, or turn off late deductions.");
  return {
    late_policy: latePolicy,
    late_unit: lateUnit,
    late_percent: isInPercent ? settings.latePercent : 0,
    late_hundredths: isInPoints ? toHundredths(settings.latePoints) : 0,
    late_floor_percent: latePolicy === "per_day" ? settings.lateFloorPercent : 0,
  };
}

/** The API's field for a late deduction in points. Use it together with a `latePercent` field. */
export const latePointsField = z.number().nullable().meta({
  description:
    "The late deduction in points, unless it's a share of the points earned. `latePercent` is then of the maximum, rounded up.",
});

/** A deduction as the API has it. Without one, nothing is deducted. */
export function shownDeduction(deduction: LateDeduction | undefined) {
  const { latePercent = 0, lateHundredths = null } = deduction ?? {};
  return { latePercent, latePoints: lateHundredths === null ? null : fromHundredths(lateHundredths) };
}
