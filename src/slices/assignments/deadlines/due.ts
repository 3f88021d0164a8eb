/** Upcoming due dates, for reminders. */

import { gradeKey, ungraded } from "#contributions/grades.ts";
import type { DueDate } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { assignedDeadlines } from "#slices/courses/api.ts";
import { isVisibleToStudents } from "#slices/materials/api.ts";
import { gradesOfStudents } from "../grading/student-grades.ts";
import type { AssignmentsTables } from "../tables.ts";

/**
 * Due dates of published assignments after `from` and up to `to`, for everyone, an assignee or an extension. Earliest
 * first, at most `limit` of each kind.
 */
export async function datesDueBetween(
  database: Database,
  { from, to, limit }: { readonly from: number; readonly to: number; readonly limit: number },
): Promise<DueDate[]> {
  const db = tablesOf<AssignmentsTables>(database);
  const common = await db
    .selectFrom("assignments")
    .select(["id", "course_id as courseId", "due_at as dueAt"])
    .where("published", "=", true)
    .where("due_at", ">", from)
    .where("due_at", "<=", to)
    .orderBy("due_at")
    .limit(limit)
    .execute();
  const own = await db
    .selectFrom("assignment_extensions")
    .innerJoin("assignments", "assignments.id", "assignment_extensions.assignment_id")
    .select([
      "assignments.id as id",
      "assignments.course_id as courseId",
      "assignment_extensions.due_at as dueAt",
    ])
    .distinct()
    .where("assignments.published", "=", true)
    .where("assignment_extensions.due_at", ">", from)
    .where("assignment_extensions.due_at", "<=", to)
    .orderBy("assignment_extensions.due_at")
    .limit(limit)
    .execute();
  const ofAssignees = await assignedDeadlines(db, "due_at", { from, to });
  const drafts =
    ofAssignees.length === 0
      ? []
      : await db
          .selectFrom("assignments")
          .select("id")
          .where(
            "id",
            "in",
            ofAssignees.map(({ id }) => id),
          )
          .where("published", "=", false)
          .execute();
  const assigned = ofAssignees.filter(({ id }) => !drafts.some((draft) => draft.id === id)).slice(0, limit);
  return [...common, ...assigned, ...own].flatMap(({ dueAt, ...rest }) =>
    dueAt === null ? [] : [{ ...rest, dueAt }],
  );
}

/** The students with this due date who have no current submission. */
export async function studentsOwing(
  database: Database,
  { id, courseId, dueAt }: DueDate,
  studentIds: readonly string[],
): Promise<string[]> {
  // The date may have changed since the reminder was planned.
  const assignment = await tablesOf<AssignmentsTables>(database)
    .selectFrom("assignments")
    .select(["id", "course_id", "published", "due_at as dueAt"])
    .where("id", "=", id)
    .executeTakeFirst();
  if (assignment === undefined || !(await isVisibleToStudents(database, assignment))) return [];
  const grades = await gradesOfStudents(database, { courseId, studentIds });
  return studentIds.filter((studentId) => {
    const { isSubmitted, isExpected, ownDueAt } = grades.get(gradeKey(id, studentId)) ?? ungraded;
    return isExpected && !isSubmitted && (ownDueAt ?? assignment.dueAt) === dueAt;
  });
}
