/** How 0.4 calculated late deductions and missing work. */

import type { GradeLock } from "#contributions/gradebook.ts";
import { inOrderOfDueDates, type LateDayRule } from "#shared/grade-totals/late-days.ts";
import { afterDeduction, deductionForDays, type Work } from "#shared/grade-totals/work-grade.ts";
import type { ActivityRow, Standing } from "#slices/activities/api.ts";

type OldGrade = Omit<GradeLock, "gradedAt" | "givenHundredths">;
export type StandingIn = (activity: Pick<ActivityRow, "id">) => Standing;

const noGrade = { hundredths: null, latePercent: 0, lateDays: 0 };

/** 0.4 graded the latest attempt. An earlier one only has points if it was on time, and the grade never went below them. */
function oldGradeWith({ attempts, latePolicy }: Work, lateDays: number) {
  const graded = attempts.filter(({ givenHundredths }) => givenHundredths !== null);
  const { daysLate = 0, givenHundredths = null } = graded.at(-1) ?? attempts.at(-1) ?? {};
  const deduction = deductionForDays(latePolicy, daysLate - lateDays);
  const onTime = graded.at(-2)?.givenHundredths ?? 0;
  return {
    percent: deduction.latePercent,
    hundredths: givenHundredths && Math.max(afterDeduction(givenHundredths, deduction), onTime),
  };
}

/** 0.4 went by each student's own due dates, knew nothing of weights, and only spent days that gained points. */
export function oldLateDays(
  { days, daysEach }: LateDayRule,
  activities: readonly ActivityRow[],
  standingIn: StandingIn,
) {
  const works = activities.flatMap((row) => {
    const standing = standingIn(row);
    const { work, lateAfter } = standing;
    const takesDays = row.deleted_at === null && row.late_policy !== "none" && row.in_total;
    return takesDays && work !== null ? { id: row.id, usualDueAt: lateAfter, work, standing } : [];
  });
  let left = days;
  return new Map(
    inOrderOfDueDates(works).map(({ id, work, standing }): [string, OldGrade] => {
      const daysLate = work.attempts.at(-1)?.daysLate ?? 0;
      const most = standing.isExcused ? 0 : Math.min(left, daysEach ?? left, daysLate);
      const worthOf = (lateDays: number) => {
        const { hundredths, percent } = oldGradeWith(work, lateDays);
        return (standing.isOverride ? null : hundredths) ?? -percent;
      };
      const spent = worthOf(most) > worthOf(0) ? most : 0;
      left -= spent;
      const { hundredths, percent: latePercent } = oldGradeWith(work, spent);
      return [id, { reason: "late_days", hundredths, latePercent, lateDays: spent, isMissing: false }];
    }),
  );
}

/** Who had missed group work or a peer review by the rules of 0.3, which 0.4 went on using for the work from before it. */
export function oldMissing(activity: ActivityRow, standingIn: StandingIn): OldGrade | undefined {
  const own = standingIn(activity);
  // Leaving a group undid having missed its work, and so its peer review.
  const hasLeft = ({ ownerId, isMissing }: Standing) => isMissing && ownerId === null;
  if (activity.parent_id === null)
    return hasLeft(own) ? { ...noGrade, reason: "team", isMissing: false } : undefined;
  const parent = standingIn({ id: activity.parent_id });
  if (own.isMissing && hasLeft(parent)) return { ...noGrade, reason: "team", isMissing: false };
  // Work that was excused or graded by hand still counted as missed for its peer review.
  const hasMissed =
    activity.graded && own.state === "closed" && parent.missingAfter !== null && !parent.isSubmitted;
  return hasMissed && parent.isDone ? { ...noGrade, reason: "review", isMissing: true } : undefined;
}
