/** Tells students what late work costs, before it's too late. */
import type { Assignment } from "../../../client/contract.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

/** Returns null if late work costs nothing. */
export function lateRuleText(assignment: Assignment): string | null {
  const { latePolicy, latePercent: percent, lateFloorPercent: floor } = assignment;
  if (latePolicy === "none" || assignment.dueAt === null) return null;
  if (latePolicy === "fixed") return text("assignments.lateRule.fixed", { percent });
  return floor === 0
    ? text("assignments.lateRule.perDay", { percent })
    : text("assignments.lateRule.perDayUpTo", { percent, percentMax: 100 - floor });
}
