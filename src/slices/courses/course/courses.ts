/** Reads the rows of courses for the operations of this slice. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Actor, previewsCourse } from "#kernel/declare/actor.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { schoolSettings } from "#slices/identity/api.ts";
import { belongs, courseAccessOf, manages, teaches } from "../access/course-access.ts";
import { showJoinCode } from "../members/join-code.ts";
import type { Course, CourseName, CourseState } from "../schema.ts";
import type { CoursesTable, CoursesTables } from "../tables.ts";

type Db = Kysely<CoursesTables>;

/** The time zone of a course. If null or if the course no longer exists, the school's. */
export async function timeZoneFor(database: Database, courseId: string | null): Promise<string> {
  const db = tablesOf<CoursesTables>(database);
  const row =
    courseId === null
      ? undefined
      : await db.selectFrom("courses").select("time_zone").where("id", "=", courseId).executeTakeFirst();
  return row?.time_zone ?? (await schoolSettings(db))?.timeZone ?? "UTC";
}

/** The course as `actor` sees it, given the role of their active enrollment. */
export function courseOf(row: CoursesTable, actor: Actor, role: CourseRole | null): Course {
  const access = courseAccessOf(actor, role);
  return {
    ...courseNameOf(row),
    summary: row.summary,
    myRole: access.kind === "member" || access.kind === "administration" ? access.role : null,
    mayTeach: belongs(access) && teaches(access),
    mayManage: belongs(access) && manages(access),
    joinCode: manages(access) && !row.join_code_off ? showJoinCode(row.join_code) : null,
    version: row.version,
    createdAt: row.created_at,
    updatedAt: row.updated_at,
    timeZone: row.time_zone,
    language: row.language ?? "en",
    state: stateOf(row),
  };
}

/** The state of a course that isn't in the trash. */
function stateOf({ archived_at, published }: Pick<CoursesTable, "archived_at" | "published">): CourseState {
  if (archived_at !== null) return "archived";
  return published ? "published" : "draft";
}

/** The state columns of a new course. */
export function freshLife(published: boolean) {
  return {
    published,
    staged: false,
    archived_at: null,
    stopped_at: null,
    archived_by: null,
    trashed_at: null,
    trashed_by: null,
    storage_bytes_max: null,
    join_code_off: false,
  } as const;
}

export function courseNameOf(row: Pick<CoursesTable, "id" | "code" | "term" | "title">): CourseName {
  return { courseId: row.id, code: row.code, term: row.term, title: row.title };
}

/** The course as `actor` sees it. For operations whose policy has already found it. */
export async function findCourse(db: Db, actor: Actor, courseId: string): Promise<Course> {
  const personId = actor.kind === "person" ? actor.personId : "";
  const [row] = await courseWithRole(db, { courseId, personId });
  const { role, ...course } = present(row, "a course that the policy has found");
  return courseOf(course, actor, previewsCourse(actor, courseId) ? "student" : role);
}

/** A course with the role of a person's active enrollment. Prepared once, because pages need it all the time. */
const courseWithRole = prepared<CoursesTables>()((db, p: Parameter<{ courseId: string; personId: string }>) =>
  db
    .selectFrom("courses")
    .leftJoin("enrollments", (join) =>
      join
        .onRef("enrollments.course_id", "=", "courses.id")
        .on("enrollments.person_id", "=", p("personId"))
        .on("enrollments.ended_at", "is", null),
    )
    .selectAll("courses")
    .select("enrollments.role as role")
    .where("courses.id", "=", p("courseId")),
);

/** The role of the actor's active enrollment in the course, or null. */
export async function activeRole(db: Db, actor: Actor, courseId: string): Promise<CourseRole | null> {
  if (actor.kind !== "person") return null;
  const row = await db
    .selectFrom("enrollments")
    .select("role")
    .where("person_id", "=", actor.personId)
    .where("course_id", "=", courseId)
    .where("ended_at", "is", null)
    .executeTakeFirst();
  return row?.role ?? null;
}
