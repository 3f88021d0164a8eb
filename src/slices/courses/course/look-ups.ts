/** Small queries about courses that other slices need. */

import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Actor, isWithinCourses } from "#kernel/declare/actor.ts";
import type { TaughtCourse } from "#slices/identity/api.ts";
import { belongs, courseAccessOf, limitByCourseState, roleInScope } from "../access/course-access.ts";
import type { CourseName } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import { courseNameOf } from "./courses.ts";
import { foldKey } from "./keys.ts";

/** The course with this code and term, ignoring spelling differences, or null. */
export async function courseIdByCode(database: Database, code: string, term: string): Promise<string | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("id")
    .where("code_key", "=", foldKey(code))
    .where("term_key", "=", foldKey(term))
    .executeTakeFirst();
  return row?.id ?? null;
}

/** The title of a course that a policy has already found. */
export async function courseName(database: Database, courseId: string): Promise<CourseName> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select(["id", "code", "term", "title"])
    .where("id", "=", courseId)
    .executeTakeFirstOrThrow();
  return courseNameOf(row);
}

/** The time zone of a course that a policy has already found. */
export async function courseTimeZone(database: Database, courseId: string): Promise<string> {
  const db = tablesOf<CoursesTables>(database);
  const row = await db
    .selectFrom("courses")
    .select("time_zone")
    .where("id", "=", courseId)
    .executeTakeFirstOrThrow();
  return row.time_zone;
}

/** The current courses of `actor`, with the role that the session may use. */
export async function coursesOf(
  database: Database,
  actor: Actor,
): Promise<readonly { readonly courseId: string; readonly role: CourseRole }[]> {
  if (actor.kind !== "person") return [];
  const previewed = actor.view?.preview === undefined ? null : actor.view.courseId;
  if (previewed !== null) return [{ courseId: previewed, role: "student" }];
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["course_id", "role", "published", "staged", "trashed_at as trashedAt"])
    .where("person_id", "=", actor.personId)
    .where("ended_at", "is", null)
    .execute();
  return rows.flatMap(({ course_id: courseId, role, ...facts }) => {
    const access = limitByCourseState(courseAccessOf(actor, role), facts);
    const isShown = actor.view == null || actor.view.courseId === null || actor.view.courseId === courseId;
    return isShown && isWithinCourses(actor, courseId) && belongs(access)
      ? [{ courseId, role: roleInScope(role, actor.scope) }]
      : [];
  });
}

/** All courses that aren't in the trash or still being copied, oldest first. */
export async function liveCourseIds(database: Database): Promise<string[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("id")
    .where("trashed_at", "is", null)
    .where("staged", "=", false)
    .orderBy("id")
    .execute();
  return rows.map(({ id }) => id);
}

/** Whether `liveCourseIds` would list this course. */
export async function isLiveCourse(database: Database, courseId: string): Promise<boolean> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("id")
    .where("id", "=", courseId)
    .where("trashed_at", "is", null)
    .where("staged", "=", false)
    .executeTakeFirst();
  return row !== undefined;
}

/** The courses that a person teaches, as instructor or teaching assistant, newest first. For FacultyLogin. */
export async function coursesTaughtBy(
  database: Database,
  personId: string,
  roles: readonly CourseRole[] = ["instructor", "teaching_assistant"],
): Promise<TaughtCourse[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["courses.id as id", "courses.code as code", "courses.title as title", "courses.term as term"])
    .where("enrollments.person_id", "=", personId)
    .where("enrollments.ended_at", "is", null)
    .where("enrollments.role", "in", roles)
    .where("courses.trashed_at", "is", null)
    .where("courses.staged", "=", false)
    .orderBy("courses.id", "desc")
    .execute();
  return rows;
}

/** The names of these courses, by id. */
export async function courseNames(
  database: Database,
  ids: readonly string[],
): Promise<ReadonlyMap<string, CourseName>> {
  if (ids.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select(["id", "code", "term", "title"])
    .where("id", "in", ids)
    .execute();
  return new Map(rows.map((row) => [row.id, courseNameOf(row)]));
}

/** Those of the courses that students can work in now: published, not archived and not deleted. Schedules ask here. */
export async function runningAmong(database: Database, ids: readonly string[]): Promise<ReadonlySet<string>> {
  if (ids.length === 0) return new Set();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("id")
    .where("id", "in", [...new Set(ids)])
    .where("published", "=", true)
    .where("staged", "=", false)
    .where("archived_at", "is", null)
    .where("trashed_at", "is", null)
    .execute();
  return new Set(rows.map(({ id }) => id));
}

/** When each of these courses was archived. Those that aren't archived are left out. */
export async function archivedSince(
  database: Database,
  ids: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (ids.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select(["id", "archived_at"])
    .where("id", "in", ids)
    .execute();
  return new Map(rows.flatMap(({ id, archived_at }) => (archived_at === null ? [] : [[id, archived_at]])));
}
