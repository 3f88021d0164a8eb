/** Finds out what someone is in a course, with one query on the snapshot or in the transaction of the work. */

import type { CourseAccess, CourseRole } from "#contributions/membership.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Actor, assistantOf, isWithinCourses, previewsCourse } from "#kernel/declare/actor.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import type { CoursesTables } from "../tables.ts";
import { type CourseLifeFacts, courseAccessOf, limitByCourseState } from "./course-access.ts";

const accessColumns = [
  "courses.published as published",
  "courses.staged as staged",
  "courses.archived_at as archivedAt",
  "courses.trashed_at as trashedAt",
] as const;

const courseAndEnrollment = prepared<CoursesTables>()(
  (db, p: Parameter<{ courseId: string; personId: string }>) =>
    db
      .selectFrom("courses")
      .leftJoin("enrollments", (join) =>
        join
          .onRef("enrollments.course_id", "=", "courses.id")
          .on("enrollments.person_id", "=", p("personId")),
      )
      .selectAll("enrollments")
      .select(accessColumns)
      .where("courses.id", "=", p("courseId")),
);

/** A course with someone's current role in it. */
export interface CourseWithRole extends CourseLifeFacts {
  readonly archivedAt: number | null;
  readonly role: CourseRole | null;
  /** Whether they used to have a role. */
  readonly hasLeft: boolean;
  readonly isLimited: boolean;
}

/**
 * The access of `actor` to a course, to choose what to show. If the course doesn't exist, everyone is an outsider.
 * Policies use `decideInCourse` instead, which also keeps an archived course from changing.
 */
export async function loadCourseAccess(
  database: Database,
  actor: Actor,
  courseId: string,
): Promise<CourseAccess> {
  return (await lookUpCourse(database, actor, courseId)).access;
}

/** `loadCourseAccess` for several courses, in one query. */
export async function loadAccessByCourse(
  database: Database,
  actor: Actor,
  courseIds: Iterable<string>,
): Promise<ReadonlyMap<string, CourseAccess>> {
  const access = new Map<string, CourseAccess>();
  for (const courseId of courseIds) access.set(courseId, { kind: "outsider" });
  if (access.size === 0) return access;
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .leftJoin("enrollments", (join) =>
      join
        .onRef("enrollments.course_id", "=", "courses.id")
        .on("enrollments.person_id", "=", personIdOf(actor)),
    )
    .selectAll("enrollments")
    .select(accessColumns)
    .select("courses.id as courseId")
    .where("courses.id", "in", [...access.keys()].sort())
    .execute();
  for (const { courseId, ...row } of rows)
    access.set(courseId, await accessTo(database, actor, courseId, withRole(row)));
  return access;
}

const personIdOf = (actor: Actor) => (actor.kind === "person" ? actor.personId : "");

/** The course, if it exists, and the access of `actor` to it. */
export async function lookUpCourse(
  database: Database,
  actor: Actor,
  courseId: string,
): Promise<{ readonly course: CourseWithRole | null; readonly access: CourseAccess }> {
  const course = await courseWithRole(database, courseId, personIdOf(actor));
  return { course, access: await accessTo(database, actor, courseId, course) };
}

async function accessTo(
  database: Database,
  actor: Actor,
  courseId: string,
  course: CourseWithRole | null,
): Promise<CourseAccess> {
  if (course === null || !(await mayStillView(database, actor, courseId))) return { kind: "outsider" };
  // An AI assistant only works for someone who is still an instructor.
  if (assistantOf(actor) !== undefined && course.role !== "instructor") return { kind: "outsider" };
  // You can preview a draft before you publish it.
  if (previewsCourse(actor, courseId))
    return limitByCourseState(courseAccessOf(actor, "student"), { ...course, published: true });
  const access = courseAccessOf(actor, course.role);
  if (access.kind === "member" && access.role === "teaching_assistant" && course.isLimited)
    return limitByCourseState({ ...access, limitedId: personIdOf(actor) }, course);
  const known =
    access.kind === "outsider" && course.hasLeft ? ({ ...access, hasLeft: true } as const) : access;
  return limitByCourseState(known, course);
}

const courseWithRole = oncePerSnapshot(
  async (database, courseId: string, personId: string): Promise<CourseWithRole | null> => {
    const [row] = await courseAndEnrollment(database, { courseId, personId });
    return row === undefined ? null : withRole(row);
  },
);

function withRole(row: Awaited<ReturnType<typeof courseAndEnrollment>>[number]): CourseWithRole {
  const { role, ended_at, limited, published, staged, archivedAt, trashedAt } = row;
  const hasLeft = role !== null && ended_at !== null;
  const course = { published, staged, archivedAt, trashedAt };
  return { ...course, role: hasLeft ? null : role, hasLeft, isLimited: limited === true };
}

/**
 * People who view a course as a student must be able to teach it now, not only when they started. Viewing as a named
 * student takes an instructor. Everyone who teaches can preview it as a new student.
 */
async function mayStillView(database: Database, actor: Actor, courseId: string): Promise<boolean> {
  if (!isWithinCourses(actor, courseId)) return false;
  if (actor.kind !== "person" || actor.view === undefined || actor.view.courseId === null) return true;
  const { viewerId, preview } = actor.view;
  if (actor.view.courseId !== courseId) return false;
  if (preview?.byAdmin) return true;
  const row = await courseWithRole(database, courseId, viewerId);
  return row?.role === "instructor" || (preview !== undefined && row?.role === "teaching_assistant");
}
