/** Finds out what someone is in a course, with one query on the snapshot or in the transaction of the work. */

import type { Database } from "#engines/store/port.ts";
import { type Actor, isWithinCourses, previewsCourse } from "#kernel/declare/actor.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import type { CourseRole } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import {
  type CourseAccess,
  type CourseLifeFacts,
  courseAccessOf,
  limitByCourseState,
} from "./course-access.ts";

const courseAndEnrolment = prepared<CoursesTables>()(
  (db, p: Parameter<{ courseId: string; personId: string }>) =>
    db
      .selectFrom("courses")
      .leftJoin("enrolments", (join) =>
        join.onRef("enrolments.course_id", "=", "courses.id").on("enrolments.person_id", "=", p("personId")),
      )
      .select([
        "enrolments.role as known_role",
        "enrolments.ended_at as ended_at",
        "courses.published as published",
        "courses.staged as staged",
        "courses.archived_at as archivedAt",
        "courses.trashed_at as trashedAt",
      ])
      .where("courses.id", "=", p("courseId")),
);

/** A course with someone's current role in it. */
export interface CourseWithRole extends CourseLifeFacts {
  readonly archivedAt: number | null;
  readonly role: CourseRole | null;
  /** Whether they used to have a role. */
  readonly hasLeft: boolean;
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

/** The course, if it exists, and the access of `actor` to it. */
export async function lookUpCourse(
  database: Database,
  actor: Actor,
  courseId: string,
): Promise<{ readonly course: CourseWithRole | null; readonly access: CourseAccess }> {
  const course = await courseWithRole(database, courseId, actor.kind === "person" ? actor.personId : "");
  if (course === null || !(await mayStillView(database, actor, courseId)))
    return { course, access: { kind: "outsider" } };
  // You can preview a draft before you publish it.
  if (previewsCourse(actor, courseId))
    return {
      course,
      access: limitByCourseState(courseAccessOf(actor, "student"), { ...course, published: 1 }),
    };
  const access = courseAccessOf(actor, course.role);
  const known =
    access.kind === "outsider" && course.hasLeft ? ({ ...access, hasLeft: true } as const) : access;
  return { course, access: limitByCourseState(known, course) };
}

async function courseWithRole(
  database: Database,
  courseId: string,
  personId: string,
): Promise<CourseWithRole | null> {
  const [row] = await courseAndEnrolment(database, { courseId, personId });
  if (row === undefined) return null;
  const { known_role, ended_at, ...course } = row;
  const hasLeft = known_role !== null && ended_at !== null;
  return { ...course, role: hasLeft ? null : known_role, hasLeft };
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
