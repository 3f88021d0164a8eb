/** The dates that lists and calendars show. People who teach have none of their own, so they see their students'. */

import type { Dates } from "#contributions/assigned.ts";
import type { Database } from "#engines/store/port.ts";
import { teaches } from "../access/course-access.ts";
import type { InCourse } from "../access/decide-in-course.ts";
import { loadAssigned } from "./assigned.ts";
import { loadIsOwn } from "./checks.ts";
import { decideDates } from "./dates.ts";

interface ActivityRow {
  readonly id: string;
  readonly course_id: string;
}

/** Returns a function that gives an activity's `assignedDates`. A limited assistant doesn't get other sections' dates. */
export async function loadStaffDates(database: Database, courses: readonly InCourse[]) {
  const taught = new Map<string, Awaited<ReturnType<typeof loadIsOwn>>>();
  for (const course of courses)
    if (teaches(course.access)) taught.set(course.courseId, await loadIsOwn(database, course));
  const assigned = await loadAssigned(database, [...taught.keys()], []);
  return ({ id, course_id }: ActivityRow, activity: Partial<Dates>): Dates[] => {
    if (!assigned.ids.has(id)) return [];
    const all = assigned.all(id, taught.get(course_id)).map((own) => decideDates(activity, [own]));
    const distinct = new Map(all.map((dates) => [JSON.stringify(dates), dates]));
    return [...distinct.keys()].sort().flatMap((key) => distinct.get(key) ?? []);
  };
}
