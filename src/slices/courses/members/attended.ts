/** Someone's courses, for calendars and the home page. */
import type { AttendedCourse, CourseAccess, CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import {
  belongs,
  courseAccessOf,
  limitByCourseState,
  manages,
  studies,
  teaches,
} from "../access/course-access.ts";
import { loadAccessByCourse, loadCourseAccess } from "../access/load-course-access.ts";
import type { CoursesTables } from "../tables.ts";

/** The courses of `actor`, or only the given one, with their role in each. */
export async function attendedCourses(
  database: Database,
  actor: Actor,
  courseId?: string,
): Promise<AttendedCourse[]> {
  if (actor.kind === "anonymous") return [];
  const db = tablesOf<CoursesTables>(database);
  if (courseId !== undefined) {
    const access = await loadCourseAccess(database, actor, courseId);
    const row = await db.selectFrom("courses").selectAll().where("id", "=", courseId).executeTakeFirst();
    if (row === undefined || !belongs(access)) return [];
    return [attendedOf(row, access)];
  }
  if (actor.kind !== "person") return [];
  const courses = await enrolledCourses(database, actor.personId, (role) => courseAccessOf(actor, role));
  // An assistant's role doesn't say whether they're limited to their sections.
  const assisted = courses.filter((each) => each.teaches && !each.manages).map((each) => each.courseId);
  const exact = await loadAccessByCourse(database, actor, assisted);
  return courses.map((each) => ({ ...each, access: exact.get(each.courseId) ?? each.access }));
}

/** The courses that someone currently takes, whatever their session allows. */
export async function coursesStudiedBy(database: Database, personId: string): Promise<AttendedCourse[]> {
  const all = await enrolledCourses(database, personId, (role) => ({ kind: "member", role }));
  return all.filter((course) => course.studies);
}

async function enrolledCourses(
  database: Database,
  personId: string,
  accessFor: (role: CourseRole) => CourseAccess,
): Promise<AttendedCourse[]> {
  const db = tablesOf<CoursesTables>(database);
  const rows = await db
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .selectAll("courses")
    .select("enrollments.role as role")
    .where("enrollments.person_id", "=", personId)
    .where("enrollments.ended_at", "is", null)
    .orderBy("courses.id")
    .execute();
  return rows.flatMap((row) => {
    const facts = { published: row.published, staged: row.staged, trashedAt: row.trashed_at };
    const access = limitByCourseState(accessFor(row.role), facts);
    return belongs(access) ? [attendedOf(row, access)] : [];
  });
}

function attendedOf(
  row: {
    readonly id: string;
    readonly code: string;
    readonly title: string;
    readonly time_zone: string;
    readonly archived_at: number | null;
  },
  access: CourseAccess,
): AttendedCourse {
  return {
    courseId: row.id,
    code: row.code,
    title: row.title,
    timeZone: row.time_zone,
    isArchived: row.archived_at !== null,
    teaches: teaches(access),
    manages: manages(access),
    studies: studies(access),
    access,
  };
}
