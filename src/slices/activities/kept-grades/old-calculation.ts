/** The calculation of 0.4, which only the update runs. Delete this file together with `update.ts`. */

import { gradebookFacts } from "#contributions/gradebook.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import type { LateDayRule } from "#shared/grade-totals/late-days.ts";
import { inOrderOfDueDates } from "#shared/grade-totals/late-days.ts";
import { afterDeduction, deductionForDays, type Work } from "#shared/grade-totals/work-grade.ts";
import { allActivitiesIn } from "../activity/rows.ts";
import type { loadStandings } from "../standing/load-standings.ts";
import type { Standing } from "../standing/standing.ts";
import type { ActivityRow, KeptGrade } from "../tables.ts";
import { loadKeptGrades } from "./kept-grades.ts";

type OldGrade = Pick<KeptGrade, "reason" | "hundredths" | "late_percent" | "late_days" | "is_missing">;
type StandingIn = (activity: Pick<ActivityRow, "id">) => Standing;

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
function oldLateDays(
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
      const late_days = worthOf(most) > worthOf(0) ? most : 0;
      left -= late_days;
      const { hundredths, percent: late_percent } = oldGradeWith(work, late_days);
      return [id, { reason: "late_days", hundredths, late_percent, late_days, is_missing: false }];
    }),
  );
}

/** Who had missed group work or a peer review by the rules of 0.3, which 0.4 went on using for the work from before it. */
function oldMissing(activity: ActivityRow, standingIn: StandingIn): OldGrade | undefined {
  const own = standingIn(activity);
  const noGrade = { hundredths: null, late_percent: 0, late_days: 0 };
  // Leaving a group undid having missed its work, and so its peer review.
  const hasLeft = ({ ownerId, isMissing }: Standing) => isMissing && ownerId === null;
  if (activity.parent_id === null)
    return hasLeft(own) ? { ...noGrade, reason: "team", is_missing: false } : undefined;
  const parent = standingIn({ id: activity.parent_id });
  if (own.isMissing && hasLeft(parent)) return { ...noGrade, reason: "team", is_missing: false };
  // Work that was excused or graded by hand still counted as missed for its peer review.
  const hasMissed =
    activity.graded && own.state === "closed" && parent.missingAfter !== null && !parent.isSubmitted;
  return hasMissed && parent.isDone ? { ...noGrade, reason: "review", is_missing: true } : undefined;
}

/**
 * The grades of these students that 0.4 calculated differently, in the work of a course that is still being updated. `load` is
 * passed in, because it calls this function itself.
 */
export async function findOldGrades(
  looking: Looking,
  { courseId, studentIds }: { readonly courseId: string; readonly studentIds: readonly string[] },
  load: typeof loadStandings,
): Promise<KeptGrade[]> {
  if (studentIds.length === 0) return [];
  const { database, slices } = looking;
  const all = await allActivitiesIn(database, [courseId]);
  const activities = all.filter((row) => row.update_cursor !== null);
  const stored = await loadKeptGrades(looking, activities, studentIds);
  const standings = await load(looking, all, { studentIds, reader: "system", isCorrected: true });
  const rule = (await gradebookFacts.of(slices)[0]?.lateDayRules(database, [courseId]))?.get(courseId);
  const found: KeptGrade[] = [];
  for (const student_id of studentIds) {
    const standingIn: StandingIn = (activity) => standings(activity, student_id);
    const byLateDays = rule && oldLateDays(rule, all, standingIn);
    for (const activity of activities) {
      const { steps, isMissing, isOverride, gradedAt, givenHundredths } = standingIn(activity);
      const old =
        givenHundredths === null
          ? activity.has_old_rules && oldMissing(activity, standingIn)
          : !isOverride && (byLateDays?.get(activity.id) ?? stored.get(gradeKey(activity.id, student_id)));
      if (!old || (old.hundredths === (steps?.hundredths ?? givenHundredths) && old.is_missing === isMissing))
        continue;
      const place = { activity_id: activity.id, student_id, course_id: courseId };
      // A row from the migration says itself which grade it's for, in case the work has been graded again since.
      found.push({ ...place, graded_at: gradedAt, given_hundredths: givenHundredths, ...old });
    }
  }
  return found;
}

/** Like `loadKeptGrades`, but also right for the students whom the update hasn't reached yet. */
export async function loadKeptDuringUpdate(
  looking: Looking,
  activities: readonly ActivityRow[],
  asked: readonly string[],
  load: typeof loadStandings,
): Promise<Map<string, KeptGrade>> {
  const kept = await loadKeptGrades(looking, activities, asked);
  const waiting = activities.filter((row) => row.update_cursor !== null);
  for (const [courseId, rows] of Map.groupBy(waiting, (row) => row.course_id)) {
    const studentIds = asked.filter((id) =>
      rows.some(({ update_cursor: last }) => last !== null && id > last),
    );
    for (const { id } of rows) for (const studentId of studentIds) kept.delete(gradeKey(id, studentId));
    for (const row of await findOldGrades(looking, { courseId, studentIds }, load))
      kept.set(gradeKey(row.activity_id, row.student_id), row);
  }
  return kept;
}
