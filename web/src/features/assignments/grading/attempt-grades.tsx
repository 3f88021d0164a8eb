/** The points of each attempt, and which one counts. Students and graders read them the same way. */

import type { Grade } from "../../../client/contract.ts";
import { lateAmountText } from "../../../shared/grading/late-rule.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/late-messages.ts";

/** "7.2", or "8 − 10% = 7.2". */
export function attemptPointsText(attempt: Grade["attempts"][number]): string {
  const { rawPoints, latePercent, points } = attempt;
  if (latePercent === 0) return pointsText(points);
  return text("attempts.afterDeduction", {
    raw: pointsText(rawPoints),
    amount: lateAmountText(attempt),
    points: pointsText(points),
  });
}

export function CountsBadge({ grade, attempt }: { readonly grade: Grade | null; readonly attempt: number }) {
  if (grade?.countedAttempt !== attempt) return null;
  return <Badge tone="good">{text(grade.isChosen ? "attempts.chosen" : "attempts.counts")}</Badge>;
}
