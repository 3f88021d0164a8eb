/** What submitting late costs a student, for this work and for their other work. */
import type { Activity, MySubmission } from "../../client/contract.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { lateRuleText } from "./late-rule.ts";
import "./late-messages.ts";

type LateCost = MySubmission["terms"]["lateCost"];
type Work = Pick<Activity, "latePolicy" | "latePercent" | "lateFloorPercent" | "dueAt">;

export function LateCostNotice({ cost, work }: { readonly cost: LateCost; readonly work: Work | undefined }) {
  if (!cost) return null;
  const { latePercent: percent, lateDays, otherWork } = cost;
  const rule = work && lateRuleText(work);
  return (
    <Notice tone="warm" title={percent > 0 ? text("submit.costsNow", { percent }) : text("submit.lateFree")}>
      {rule && <p>{rule}</p>}
      {lateDays > 0 && <p>{text("late.takesDays", { count: lateDays })}</p>}
      {otherWork.map(({ activityId, title, latePercentBefore: before, latePercent: after }) => (
        <p key={activityId}>
          <strong>{text("late.costsOtherWork", { title, before, after })}</strong>
        </p>
      ))}
    </Notice>
  );
}

/** What the student has seen. The server submits nothing that costs more. */
export const seenCost = (cost: LateCost) => ({
  seenLatePercent: cost?.latePercent ?? null,
  seenLateDays: cost?.lateDays ?? 0,
});
