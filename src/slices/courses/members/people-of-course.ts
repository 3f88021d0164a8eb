/** Who is or was in a course, for other slices. */

import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "../tables.ts";

/**
 * The current people with one of these roles in a course, page by page, in the order in which they joined. `after` is
 * the `next` of the previous page.
 */
export async function membersOfCourse(
  database: Database,
  page: {
    readonly courseId: string;
    readonly roles: readonly CourseRole[];
    readonly after: string;
    readonly limit: number;
  },
): Promise<{ readonly personIds: readonly string[]; readonly next: string | null }> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["id", "person_id"])
    .where("course_id", "=", page.courseId)
    .where("role", "in", page.roles)
    .where("ended_at", "is", null)
    .where("id", ">", page.after)
    .orderBy("id")
    .limit(page.limit)
    .execute();
  const last = rows.length < page.limit ? undefined : rows.at(-1);
  return { personIds: rows.map((row) => row.person_id), next: last?.id ?? null };
}

/** The current instructors and teaching assistants of the course. */
export async function courseStaff(database: Database, courseId: string): Promise<readonly string[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("person_id")
    .where("course_id", "=", courseId)
    .where("role", "in", ["instructor", "teaching_assistant"])
    .where("ended_at", "is", null)
    .execute();
  return rows.map((row) => row.person_id);
}

/** The ids of everyone who is or was in the course, in any role, as a subquery. */
export function everEnrolledQuery(database: Database, courseId: string) {
  return tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("person_id")
    .where("course_id", "=", courseId);
}

/** Everyone who has ever taken the course, and whether they still do. */
export async function courseStudents(
  database: Database,
  courseId: string,
): Promise<readonly { readonly personId: string; readonly isEnrolled: boolean }[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["person_id", "ended_at"])
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .execute();
  const enrolled = new Map<string, boolean>();
  for (const row of rows)
    enrolled.set(row.person_id, enrolled.get(row.person_id) === true || row.ended_at === null);
  return [...enrolled].map(([personId, isEnrolled]) => ({ personId, isEnrolled }));
}
