/** An activity's late policy, between the API and its row. */

import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import type { ActivityRow } from "../tables.ts";

/** No deduction, a percentage per started day, or one percentage. */
export const LatePolicyKind = z.enum(["none", "per_day", "fixed"]).meta({ id: "LatePolicyKind" });
export type LatePolicyKind = z.output<typeof LatePolicyKind>;

export const CountedAttempt = z.enum(["best", "latest"]).meta({
  id: "CountedAttempt",
  description:
    "Which attempt counts, of those that have points: the best after late deductions, or the latest.",
});
export type CountedAttempt = z.output<typeof CountedAttempt>;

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
});
export type LateSettings = z.output<typeof LateSettings>;

export function lateSettingsOf(row: ActivityRow): LateSettings {
  return {
    latePolicy: row.late_policy,
    latePercent: row.late_percent,
    lateFloorPercent: row.late_floor_percent,
  };
}

/** The settings as columns. Refuses a deduction of nothing. */
export function lateColumnsOf({ latePolicy, latePercent, lateFloorPercent }: LateSettings) {
  if (latePolicy !== "none" && latePercent === 0)
    throw invalidField(
      "latePercent",
      "Enter the percentage to deduct, from 1 to 100, or turn off late deductions.",
    );
  return {
    late_policy: latePolicy,
    late_percent: latePolicy === "none" ? 0 : latePercent,
    late_floor_percent: latePolicy === "per_day" ? lateFloorPercent : 0,
  };
}
