/** Tells students what late work costs, before it's too late. */
import type { Activity } from "../../client/contract.ts";
import { text } from "../../ui/text.ts";
import "./late-messages.ts";

/** Returns null if late work costs nothing. */
export function lateRuleText(
  work: Pick<Activity, "latePolicy" | "latePercent" | "lateFloorPercent" | "dueAt">,
): string | null {
  const { latePolicy, latePercent: percent, lateFloorPercent: floor } = work;
  if (latePolicy === "none" || work.dueAt === null) return null;
  if (latePolicy === "fixed") return text("assignments.lateRule.fixed", { percent });
  return floor === 0
    ? text("assignments.lateRule.perDay", { percent })
    : text("assignments.lateRule.perDayUpTo", { percent, percentMax: 100 - floor });
}
