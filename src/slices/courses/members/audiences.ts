/**
 * Who may find what in the search index, and someone's role in several courses. Audiences only narrow the search. The
 * policy of each result decides who may see it.
 */
import type { Database } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { CourseAccess } from "../access/course-access.ts";
import { loadCourseAccess } from "../access/load-course-access.ts";

/** Everyone in the course. */
export function audienceOfCourse(courseId: string): string {
  return `course${plain(courseId)}`;
}

/** Instructors of the course. */
export function audienceOfStaff(courseId: string): string {
  return `staff${plain(courseId)}`;
}

/** One person, in any course. */
export function audienceOfPerson(personId: string): string {
  return `person${plain(personId)}`;
}

/** Audiences can only contain letters and digits. */
function plain(id: string): string {
  return id.toLowerCase().replace(/[^a-z0-9]/g, "");
}

/** The role of `actor` in each of these courses. */
export async function loadAccessByCourse(
  database: Database,
  actor: Actor,
  courseIds: Iterable<string>,
): Promise<ReadonlyMap<string, CourseAccess>> {
  const accessByCourse = new Map<string, CourseAccess>();
  for (const courseId of new Set(courseIds))
    accessByCourse.set(courseId, await loadCourseAccess(database, actor, courseId));
  return accessByCourse;
}
