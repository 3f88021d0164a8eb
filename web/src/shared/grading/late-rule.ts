/** Tells students what late work costs, before it's too late. */
import type { Activity } from "../../client/contract.ts";
import { text } from "../../ui/text.ts";
import { percentText } from "../numbers.ts";
import "./late-messages.ts";

export type LateSettings = Pick<
  Activity,
  "latePolicy" | "lateUnit" | "latePercent" | "latePoints" | "lateFloorPercent"
>;
export type WorkWithLatePolicy = LateSettings & Pick<Activity, "dueAt" | "pointsMax">;

interface LateDeduction {
  readonly latePercent: number;
  readonly latePoints: number | null;
}

/** "10%" of the points earned, or "5 points". */
export function lateAmountText({ latePercent, latePoints }: LateDeduction): string {
  return latePoints === null ? percentText(latePercent) : text("late.points", { count: latePoints });
}

/** Returns null if late work costs nothing. A share of the maximum is said in points, so it can't be taken for one of the grade. */
export function lateRuleText(work: WorkWithLatePolicy): string | null {
  const { latePolicy, lateUnit, lateFloorPercent: floor } = work;
  if (latePolicy === "none" || work.dueAt === null) return null;
  const share = (latePercent: number) =>
    lateAmountText({
      latePercent,
      latePoints:
        lateUnit === "percent_of_grade" ? null : Math.round(latePercent * (work.pointsMax ?? 0)) / 100,
    });
  const amount = lateUnit === "points" ? lateAmountText(work) : share(work.latePercent);
  if (latePolicy === "fixed") return text("assignments.lateRule.fixed", { amount });
  return floor === 0
    ? text("assignments.lateRule.perDay", { amount })
    : text("assignments.lateRule.perDayUpTo", { amount, amountMax: share(100 - floor) });
}
