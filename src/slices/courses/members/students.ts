/** What other slices may ask about the students of a course. */

import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { cutPage, decodeCursor } from "#kernel/declare/paging.ts";
import { nameForStaff, peoplePageOf } from "#slices/identity/api.ts";
import { limitByCourseState, studies } from "../access/course-access.ts";
import type { PersonName } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";

/** The role of a person's active enrollment in a course, whatever their session allows, or null. */
export async function roleOf(
  database: Database,
  courseId: string,
  personId: string,
): Promise<CourseRole | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("role")
    .where("person_id", "=", personId)
    .where("course_id", "=", courseId)
    .where("ended_at", "is", null)
    .executeTakeFirst();
  return row?.role ?? null;
}

/** The enrollment of a person in a course, active or ended, or null. */
export async function enrollmentIn(
  database: Database,
  courseId: string,
  personId: string,
): Promise<{ readonly role: CourseRole; readonly isActive: boolean } | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["role", "ended_at"])
    .where("person_id", "=", personId)
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  return row === undefined ? null : { role: row.role, isActive: row.ended_at === null };
}

/** Whether the person takes the course and can see it: it is published and not in the trash. */
export async function studiesAtPresent(
  database: Database,
  courseId: string,
  personId: string,
): Promise<boolean> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["published", "staged", "trashed_at as trashedAt"])
    .where("enrollments.person_id", "=", personId)
    .where("enrollments.course_id", "=", courseId)
    .where("enrollments.role", "=", "student")
    .where("enrollments.ended_at", "is", null)
    .executeTakeFirst();
  return row !== undefined && studies(limitByCourseState({ kind: "member", role: "student" }, row));
}

/** The current roles of these people in a course, by the person's id. */
export async function rolesIn(
  database: Database,
  courseId: string,
  personIds: readonly string[],
): Promise<ReadonlyMap<string, CourseRole>> {
  if (personIds.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["person_id", "role"])
    .where("course_id", "=", courseId)
    .where("person_id", "in", personIds)
    .where("ended_at", "is", null)
    .execute();
  return new Map(rows.map(({ person_id, role }) => [person_id, role]));
}

/**
 * A page of the active students of a course, by name. Every list of students has this order, because people compare them
 * side by side and paste columns from one into another. Only for staff: it has official names.
 */
export async function studentsByName(
  database: Database,
  courseId: string,
  {
    among,
    search,
    cursor,
    limit,
  }: {
    /** Only these people. */
    readonly among?: ReadonlySet<string> | undefined;
    /** Part of a name or email address. */
    readonly search?: string | undefined;
    readonly cursor?: string | undefined;
    readonly limit: number;
  },
): Promise<{ items: PersonName[]; nextCursor: string | null }> {
  const [nameKey, personId] = cursor === undefined ? [] : decodeCursor(cursor, ["text", "text"]);
  const after = nameKey === undefined || personId === undefined ? null : { nameKey, personId };
  const students = await studentIdsOf(database, courseId);
  const ids = [...students].filter((id) => among === undefined || among.has(id));
  return cutPage(
    await peoplePageOf(database, ids, { search, after, limit: limit + 1 }),
    limit,
    ({ nameKey: key, person }) => [key, person.id],
    ({ person }) => ({ personId: person.id, name: nameForStaff(person) }),
  );
}

/** The ids of the active students of a course. */
export async function studentIdsOf(database: Database, courseId: string): Promise<ReadonlySet<string>> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("person_id")
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .where("ended_at", "is", null)
    .execute();
  return new Set(rows.map(({ person_id }) => person_id));
}

/** The active students of a course with their start dates, without names. For calculations over all of them. */
export async function studentsSince(
  database: Database,
  courseId: string,
): Promise<{ readonly enrollmentId: string; readonly personId: string; readonly since: number }[]> {
  return tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["id as enrollmentId", "person_id as personId", "since"])
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .where("ended_at", "is", null)
    .orderBy("id")
    .execute();
}

/**
 * Everyone who has ever taken the course, with 1 or 0 for whether they still do, and when they last left. A query to join, for lists with pages.
 */
export function studentsQuery(database: Database, courseId: string) {
  return tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select((each) => [
      "person_id as personId",
      each.fn.max<0 | 1>(each.case().when("ended_at", "is", null).then(1).else(0).end()).as("isEnrolled"),
      each.fn.max("ended_at").as("leftAt"),
    ])
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .groupBy("person_id");
}
