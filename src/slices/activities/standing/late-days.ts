/**
 * Late days for the term. They are never stored: each student's are spent again on every read, in the order of their due
 * dates. So the order of grading can't matter, and an extension or an excuse gives days back.
 */

import { gradebookFacts, type LateDayRule } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { activitiesIn, dueKey } from "../activity/rows.ts";
import { kindsOf, type LateWork, type LateWorkOf } from "../kind.ts";
import type { ActivityRow } from "../tables.ts";
import type { Standing } from "./standing.ts";

type StandingIn = (activityId: string, studentId: string) => Standing;

/** One activity of one student, before late days. */
export interface Candidate {
  readonly id: string;
  readonly standing: Standing;
  readonly work: LateWork;
}

/** The standings after late days, by activity. A day is only spent if it gains something. */
export function spendLateDays(
  { days, daysEach }: LateDayRule,
  candidates: readonly Candidate[],
): Map<string, Standing> {
  let left = days;
  const spending = candidates
    .toSorted(
      (one, other) =>
        dueKey(one.standing.lateAfter) - dueKey(other.standing.lateAfter) || (one.id < other.id ? -1 : 1),
    )
    .map((candidate) => {
      const { standing, work } = candidate;
      const available = Math.min(left, daysEach ?? left);
      const most = standing.isExcused ? 0 : Math.min(available, work.days);
      // With a grade, its points decide: a revision may already be protected by what it earned on time.
      const worthOf = (lateDays: number) => work.hundredthsAfter(lateDays) ?? -work.percentAfter(lateDays);
      const spent = worthOf(most) > worthOf(0) ? most : 0;
      left -= spent;
      return { ...candidate, available, spent };
    });
  return new Map(
    spending.map(({ id, standing, work, available, spent }) => {
      const isOwnGrade = standing.hundredths !== null && !standing.isOverride;
      const hundredths = isOwnGrade ? work.hundredthsAfter(spent) : standing.hundredths;
      const lateDays = { available, spent, left, percent: work.percentAfter(spent) };
      return [id, { ...standing, hundredths, lateDays }];
    }),
  );
}

/**
 * What late days need for the standings in `activities`. `related` is all the work that shares them, whose standings
 * must be loaded too. `apply` turns standings before late days into those after.
 */
export async function loadLateDays(
  { database, slices }: School,
  activities: readonly ActivityRow[],
  studentIds: readonly string[],
): Promise<{ readonly related: readonly ActivityRow[]; apply(before: StandingIn): StandingIn }> {
  const kinds = kindsOf(slices);
  const takesLateDays = (row: ActivityRow) => row.in_total && kinds.get(row.kind)?.lateWork !== undefined;
  const courseIds = [...new Set(activities.filter(takesLateDays).map((row) => row.course_id))].sort();
  const rules = new Map(
    await gather(courseIds.length === 0 ? [] : gradebookFacts.of(slices), async ({ lateDayRules }) => [
      ...(await lateDayRules(database, courseIds)),
    ]),
  );
  const related = (await activitiesIn(database, [...rules.keys()])).filter(takesLateDays);
  const courses = await gather([...rules], async ([courseId, rule]) => {
    const rows = related.filter((row) => row.course_id === courseId);
    const sources = new Map<string, LateWorkOf | undefined>();
    for (const { kind } of rows)
      if (!sources.has(kind))
        sources.set(kind, await kinds.get(kind)?.lateWork?.(database, courseId, studentIds));
    return [{ rule, rows, sources }];
  });
  const courseOf = new Map(courses.flatMap((course) => course.rows.map(({ id }) => [id, course] as const)));

  function apply(before: StandingIn): StandingIn {
    const known = new Map<string, ReadonlyMap<string, Standing>>();
    return (activityId, studentId) => {
      const course = courseOf.get(activityId);
      if (course === undefined) return before(activityId, studentId);
      const key = `${course.rows[0]?.course_id} ${studentId}`;
      if (!known.has(key)) {
        const candidates = course.rows.flatMap(({ id, kind }) => {
          const standing = before(id, studentId);
          const work = course.sources.get(kind)?.(id, studentId, standing) ?? null;
          return work === null ? [] : [{ id, standing, work }];
        });
        known.set(key, spendLateDays(course.rule, candidates));
      }
      return known.get(key)?.get(activityId) ?? before(activityId, studentId);
    };
  }
  return { related, apply };
}
