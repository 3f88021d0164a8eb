/** The current students of a course. */
import type { Database } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { loadCourseAccess, studies } from "#slices/courses/api.ts";

/** Refuses anyone who doesn't take the course, without revealing whether the person exists. */
export async function requireStudent(database: Database, courseId: string, studentId: string): Promise<void> {
  const student = { kind: "person", personId: studentId, sessionId: "", roles: [], scope: "full" } as const;
  if (studies(await loadCourseAccess(database, student, courseId))) return;
  throw new Refusal("not_found", "This course doesn't have this student.");
}
