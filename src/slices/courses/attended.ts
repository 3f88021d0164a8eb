/** Someone's courses, for calendars and the home page. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/actor.ts";
import {
  belongs,
  manages,
  type Standing,
  standingInLife,
  standingOf,
  studies,
  teaches,
} from "./course-access.ts";
import { withTimeZone } from "./courses.ts";
import { loadStanding } from "./load-course-access.ts";
import type { CourseRole } from "./schema.ts";
import type { CoursesTables } from "./tables.ts";

export interface AttendedCourse {
  readonly courseId: string;
  readonly code: string;
  readonly title: string;
  readonly timeZone: string;
  readonly isArchived: boolean;
  readonly teaches: boolean;
  /** Whether they can also release grades and change the course. Assistants can't. */
  readonly manages: boolean;
  readonly studies: boolean;
  /** Their role, which decides what they can read. */
  readonly standing: Standing;
}

/** The courses of `actor`, or only the given one, with their role in each. */
export async function attendedCourses(
  database: Database,
  actor: Actor,
  courseId?: string,
): Promise<AttendedCourse[]> {
  if (actor.kind === "anonymous") return [];
  const db = tablesOf<CoursesTables>(database);
  if (courseId !== undefined) {
    const standing = await loadStanding(database, actor, courseId);
    const row = await db.selectFrom("courses").selectAll().where("id", "=", courseId).executeTakeFirst();
    if (row === undefined || !belongs(standing)) return [];
    return (await withTimeZone(db, [row])).map((course) => attendedOf(course, standing));
  }
  if (actor.kind !== "person") return [];
  return enrolledCourses(database, actor.personId, (role) => standingOf(actor, role));
}

/** The courses that someone currently takes, whatever their session allows. */
export async function coursesStudiedBy(database: Database, personId: string): Promise<AttendedCourse[]> {
  const all = await enrolledCourses(database, personId, (role) => ({ kind: "member", role }));
  return all.filter((course) => course.studies);
}

async function enrolledCourses(
  database: Database,
  personId: string,
  standingFor: (role: CourseRole) => Standing,
): Promise<AttendedCourse[]> {
  const db = tablesOf<CoursesTables>(database);
  const rows = await db
    .selectFrom("enrolments")
    .innerJoin("courses", "courses.id", "enrolments.course_id")
    .selectAll("courses")
    .select("enrolments.role as role")
    .where("enrolments.person_id", "=", personId)
    .where("enrolments.ended_at", "is", null)
    .orderBy("courses.id")
    .execute();
  return (await withTimeZone(db, rows)).flatMap((row) => {
    const facts = { published: row.published, staged: row.staged, trashedAt: row.trashed_at };
    const standing = standingInLife(standingFor(row.role), facts);
    return belongs(standing) ? [attendedOf(row, standing)] : [];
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
  standing: Standing,
): AttendedCourse {
  return {
    courseId: row.id,
    code: row.code,
    title: row.title,
    timeZone: row.time_zone,
    isArchived: row.archived_at !== null,
    teaches: teaches(standing),
    manages: manages(standing),
    studies: studies(standing),
    standing,
  };
}
