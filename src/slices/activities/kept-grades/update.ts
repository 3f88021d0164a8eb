/**
 * The end of the update from 0.4: its calculation runs one last time, and each grade that differs today is kept. The migration has
 * already kept every deduction that 0.4 had stored, so most of the work here is to forget those that are the same. Delete this file
 * with the release after 0.5, and the columns that only it reads.
 */

import { gradebookFacts } from "#contributions/gradebook.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { LateDayRule } from "#shared/grade-totals/late-days.ts";
import { inOrderOfDueDates } from "#shared/grade-totals/late-days.ts";
import { afterDeduction, deductionForDays, type Work } from "#shared/grade-totals/work-grade.ts";
import { everEnrolledIds } from "#slices/courses/api.ts";
import { allActivitiesIn, setActivity } from "../activity/rows.ts";
import { loadStandings } from "../standing/load-standings.ts";
import type { Standing } from "../standing/standing.ts";
import type { ActivitiesTables, ActivityRow, KeptGrade } from "../tables.ts";
import { loadKeptGrades } from "./kept-grades.ts";

const studentsPerStep = 20;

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

/** Replaces the kept grades of these students in one course with those that differ from today's. */
async function keepGrades(looking: Looking, all: readonly ActivityRow[], studentIds: readonly string[]) {
  const db = tablesOf<ActivitiesTables>(looking.database);
  const courseId = all[0]?.course_id ?? "";
  const activities = all.filter((row) => row.update_cursor !== null);
  const stored = await loadKeptGrades(looking, activities, studentIds);
  const standings = await loadStandings(looking, all, { studentIds, reader: "system", isCorrected: true });
  const rule = (await gradebookFacts.of(looking.slices)[0]?.lateDayRules(db, [courseId]))?.get(courseId);
  await db
    .deleteFrom("kept_grades")
    .where(
      "activity_id",
      "in",
      activities.map(({ id }) => id),
    )
    .where("student_id", "in", studentIds)
    .execute();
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
      const row = { ...place, graded_at: gradedAt, given_hundredths: givenHundredths, ...old };
      await db.insertInto("kept_grades").values(row).execute();
    }
  }
}

/** Compares the grades of the next few students of one course. */
export const keepOldGrades = scheduleFor<ActivitiesTables>()({
  name: "activities.keepOldGrades",
  everyMs: 5_000,
  async run({ read, write, now, services: { slices } }) {
    const next = (database: Database) =>
      tablesOf<ActivitiesTables>(database)
        .selectFrom("activities")
        .select(["course_id", "update_cursor"])
        .where("update_cursor", ">=", "")
        .limit(1)
        .executeTakeFirst();
    if ((await read(next)) === undefined) return false;
    await write(async ({ tx }) => {
      const { course_id: courseId, update_cursor: after } = (await next(tx)) ?? {};
      if (courseId === undefined) return;
      const all = await allActivitiesIn(tx, [courseId]);
      const left = [...(await everEnrolledIds(tx, courseId))].filter((id) => id > (after ?? "")).sort();
      const studentIds = left.slice(0, studentsPerStep);
      if (studentIds.length > 0) await keepGrades({ database: tx, slices, now }, all, studentIds);
      const update_cursor = left.length > studentsPerStep ? (studentIds.at(-1) ?? null) : null;
      for (const { id } of all.filter((row) => row.update_cursor !== null)) {
        const kept = tx.selectFrom("kept_grades").select("student_id").where("activity_id", "=", id).limit(1);
        const has_kept_grades = update_cursor !== null || (await kept.execute()).length > 0;
        await setActivity(tx, id, { update_cursor, has_kept_grades });
      }
    });
    return true;
  },
});
