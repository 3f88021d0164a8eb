/** How a student is doing, for their observers, read on the request's snapshot. */

import { startOfToday, type Time } from "#base/time.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import type { Database } from "#engines/store/port.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { isAdministration } from "#kernel/declare/policy.ts";
import { withoutDraft, workOfStudent } from "#slices/activities/api.ts";
import { coursesOf, coursesStudiedBy } from "#slices/courses/api.ts";
import { type Courses, dueItems, newGrades } from "./due-items.ts";
import { type DueItem, type NewsItem, newGradesMs } from "./schema.ts";
import type { Sources } from "./sources.ts";

export interface ObservedNow {
  /** Includes archived courses, where nothing is due. */
  readonly courses: readonly AttendedCourse[];
  readonly due: readonly DueItem[];
  readonly newGrades: readonly NewsItem[];
}

/**
 * The student's courses, what is due in the observer's time zone, and recent grades. If the observer also teaches a
 * course, its anonymous assignments are left out.
 */
export async function observedNow(
  sources: Sources,
  observer: Person,
  { studentId, now, timeZone }: { readonly studentId: string; readonly now: Time; readonly timeZone: string },
): Promise<ObservedNow> {
  const all = await coursesStudiedBy(sources.db, studentId);
  const open: Courses = new Map(
    all.filter(({ isArchived }) => !isArchived).map((course) => [course.courseId, course]),
  );
  const courseIds = [...open.keys()];
  const teaches = await coursesGradedBy(sources.db, observer);
  const looking = { database: sources.db, slices: sources.slices, now };
  const work = (await workOfStudent(looking, { personId: studentId, courseIds, reader: "own" }))
    .filter(({ courseId, hidesNames }) => !hidesNames || !teaches(courseId))
    .map(withoutDraft);
  return {
    courses: all,
    due: dueItems(work, open, { now, timeZone }),
    newGrades: newGrades(work, open, startOfToday(now, timeZone) - newGradesMs),
  };
}

async function coursesGradedBy(database: Database, observer: Person): Promise<(courseId: string) => boolean> {
  if (isAdministration(observer)) return () => true;
  const roles = new Map((await coursesOf(database, observer)).map(({ courseId, role }) => [courseId, role]));
  return (courseId) => ["instructor", "teaching_assistant"].includes(roles.get(courseId) ?? "");
}
