/**
 * Locks each result of a course that 0.4 calculated differently, so that the update changes no grade. `grades/0012` has already
 * locked every late deduction that 0.4 had stored, so most of the work is to unlock those that are the same today.
 */
import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import { type GradeLock, gradebookFacts } from "#contributions/gradebook.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import type { Convert } from "#kernel/schema/conversions.ts";
import { allActivitiesIn } from "#slices/activities/activity/rows.ts";
import { recordNextFacts } from "#slices/activities/standing/facts.ts";
import { loadStandings } from "#slices/activities/standing/load-standings.ts";
import type { Situation } from "#slices/activities/standing/standing.ts";
import type { ActivityRow } from "#slices/activities/tables.ts";
import { everEnrolledIds } from "#slices/courses/api.ts";
import { asIn05 } from "../late-work-of-0.5/convert.ts";
import { saveLock } from "../locks.ts";
import { oldLateDays, oldMissing, type StandingIn } from "./old-calculation.ts";

const studentsPerStep = 20;

const Input = z.object({
  /** The activities whose grades have to be compared. 0.5 may have done that for the students up to `comparedUpTo`. */
  activityIds: z.array(z.string()),
  comparedUpTo: z.string(),
  /** Those of them in which the rules of 0.3 decided who had missed a peer review or group work. */
  oldRuleIds: z.array(z.string()),
});

interface Step extends z.output<typeof Input> {
  readonly courseId: string;
  readonly activities: readonly ActivityRow[];
  readonly studentIds: readonly string[];
}

export const convert: Convert = async (school, { item_id: courseId, input, cursor }) => {
  const [given, after] = [Input.parse(input), cursor ?? ""];
  const activities = await allActivitiesIn(school.database, [courseId]);
  // The facts of 0.4 have points after their late deduction. Replacing those here keeps the change out of the grade's history.
  const outdated = activities.find((row) => row.facts_cursor !== null && given.activityIds.includes(row.id));
  if (outdated !== undefined) {
    await recordNextFacts(school, outdated);
    return after;
  }
  const left = (await everEnrolledIds(school.database, courseId)).filter((id) => id > after).sort();
  const studentIds = left.slice(0, studentsPerStep);
  if (studentIds.length > 0) await lockResults(school, { ...given, courseId, activities, studentIds });
  return left.length > studentsPerStep ? (studentIds.at(-1) ?? null) : null;
};

async function lockResults(school: Looking, step: Step): Promise<void> {
  const { database, slices } = school;
  const { courseId, activities, studentIds } = step;
  const stored = new Map<string, GradeLock | null>();
  /** Without the stored lock, and by the rules of 0.5. The next conversion locks what differs from those. */
  function suppose(situation: Situation, studentId: string): Situation {
    const { activity, cell } = situation;
    stored.set(gradeKey(activity.id, studentId), cell?.lock ?? null);
    return asIn05({ ...situation, cell: cell && { ...cell, lock: null } });
  }
  const standings = await loadStandings(school, activities, { studentIds, reader: "system", suppose });
  const rule = (await gradebookFacts.of(slices)[0]?.lateDayRules(database, [courseId]))?.get(courseId);

  for (const studentId of studentIds) {
    const standingIn: StandingIn = (activity) => standings(activity, studentId);
    const byLateDays = rule && oldLateDays(rule, activities, standingIn);
    for (const activity of activities) {
      const { steps, isMissing, isOverride, gradedAt, givenHundredths } = standingIn(activity);
      const before = stored.get(gradeKey(activity.id, studentId)) ?? null;
      function compared(): GradeLock | null {
        const old =
          givenHundredths === null
            ? step.oldRuleIds.includes(activity.id) && oldMissing(activity, standingIn)
            : !isOverride && (byLateDays?.get(activity.id) ?? before);
        if (
          !old ||
          (old.hundredths === (steps?.hundredths ?? givenHundredths) && old.isMissing === isMissing)
        )
          return null;
        // A stored lock says itself which grading it's for.
        return { gradedAt, givenHundredths, ...old };
      }
      const needsComparing = step.activityIds.includes(activity.id) && studentId > step.comparedUpTo;
      const lock = needsComparing ? compared() : before;
      if (!isSameJson(lock, before))
        await saveLock(
          database,
          { column_id: activity.id, student_id: studentId, course_id: courseId },
          lock,
        );
    }
  }
}
