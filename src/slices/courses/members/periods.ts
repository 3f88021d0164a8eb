/** When people were in a course. Work that fell due at any other time isn't missing. */

import { timeOfId } from "#base/ids.ts";
import { gradeKey } from "#contributions/grades.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "../tables.ts";
import { studentsSince } from "./students.ts";

/** Returns a function that gives a person's periods in a course, and when that was archived. */
export async function loadEnrollmentPeriods(
  database: Database,
  { courseIds, personIds }: { readonly courseIds: readonly string[]; readonly personIds: readonly string[] },
) {
  const rows =
    courseIds.length === 0 || personIds.length === 0 ? [] : await periodRows(database, courseIds, personIds);
  const byKey = new Map(rows.map((row) => [gradeKey(row.course_id, row.person_id), row]));
  const always = { since: 0, absences: [], stoppedAt: null };
  return (courseId: string, personId: string) => byKey.get(gradeKey(courseId, personId)) ?? always;
}

const periodRows = oncePerSnapshot((database, courseIds: readonly string[], personIds: readonly string[]) =>
  tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["course_id", "person_id", "since", "absences", "stopped_at as stoppedAt"])
    .where("person_id", "in", personIds)
    .where("course_id", "in", courseIds)
    .execute(),
);

/** Everyone who is or was in the course, in any role. */
export async function everEnrolledIds(database: Database, courseId: string): Promise<string[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("person_id")
    .where("course_id", "=", courseId)
    .execute();
  return rows.map((row) => row.person_id);
}

/**
 * The students whose start date version 0.3 overwrote when it enrolled them again, with the time when they first joined. Their
 * enrollment's id still has that.
 */
export async function overwrittenStarts(database: Database, courseId: string): Promise<Map<string, number>> {
  const rows = (await studentsSince(database, courseId)).map((row) => ({
    ...row,
    first: timeOfId(row.enrollmentId),
  }));
  return new Map(rows.flatMap(({ personId, since, first }) => (first < since ? [[personId, first]] : [])));
}

/** Gives those students their first start back. */
export async function restoreStarts(tx: Database, courseId: string): Promise<void> {
  for (const [personId, since] of await overwrittenStarts(tx, courseId))
    await tablesOf<CoursesTables>(tx)
      .updateTable("enrollments")
      .set({ since })
      .where("person_id", "=", personId)
      .where("course_id", "=", courseId)
      .execute();
}
