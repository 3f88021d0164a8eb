/** The grades of a course for the gradebook, by student and assignment. Includes group work. */

import { gradeKey, type StudentGrade, ungraded } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { joinedAt } from "#slices/courses/api.ts";
import { missingAfter } from "../deadlines/dates.ts";
import { datedColumns, datesOf, isExpectedOf, loadDeadlines } from "../deadlines/extensions.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import { loadOwners } from "../submissions/group-work.ts";
import type { AssignmentsTables } from "../tables.ts";

/**
 * What we know of these students' work in the course, by `gradeKey`. For a few hundred students at most. Includes
 * anonymous work, so callers must leave that out for graders.
 */
export async function gradesOfStudents(
  database: Database,
  { courseId, studentIds }: { readonly courseId: string; readonly studentIds: readonly string[] },
): Promise<ReadonlyMap<string, StudentGrade>> {
  const byKey = new Map<string, StudentGrade>();
  if (studentIds.length === 0) return byKey;
  const db = tablesOf<AssignmentsTables>(database);
  const note = (assignmentId: string, studentId: string, news: Partial<StudentGrade>) => {
    const key = gradeKey(assignmentId, studentId);
    const known = byKey.get(key) ?? ungraded;
    byKey.set(key, { ...known, ...news });
  };
  const counted = await workThatCounts(db, { assignments: { courseId }, studentIds });
  for (const { assignmentId, studentId, isWithdrawn, receivedAt } of counted.values())
    if (!isWithdrawn) note(assignmentId, studentId, { isSubmitted: true, submittedAt: receivedAt });
  const grades = await db
    .selectFrom("grades")
    .select([
      "submission_id",
      "assignment_id",
      "student_id",
      "points_hundredths",
      "released_at",
      "graded_by",
      "graded_at",
    ])
    .where("course_id", "=", courseId)
    .where("student_id", "in", studentIds)
    .execute();
  const isCounted = (row: (typeof grades)[number]) =>
    counted.get(gradeKey(row.assignment_id, row.student_id))?.submissionId === row.submission_id;
  for (const row of grades.filter(isCounted))
    note(row.assignment_id, row.student_id, {
      hundredths: row.points_hundredths,
      gradedBy: row.graded_by,
      gradedAt: row.graded_at,
      isReleased: row.released_at !== null,
    });
  const assignments = await db
    .selectFrom("assignments")
    .select([...datedColumns, "group_set_id"])
    .where("course_id", "=", courseId)
    .where("published", "=", true)
    .execute();
  const since = await joinedAt(db, { courseIds: [courseId], personIds: studentIds });
  const { groupIds, ownerKeyOf } = await loadOwners(db, assignments);
  const deadlineOf = await loadDeadlines(db, assignments, [...studentIds, ...groupIds]);
  for (const row of assignments) {
    const common = missingAfter(datesOf(row));
    for (const studentId of studentIds) {
      const owner = ownerKeyOf(row, studentId);
      const deadline = deadlineOf(row, owner ?? studentId);
      const { dates } = deadline;
      if (dates.dueAt !== row.due_at) note(row.id, studentId, { ownDueAt: dates.dueAt });
      if (missingAfter(dates) !== common) note(row.id, studentId, { ownMissingAfter: missingAfter(dates) });
      if (!isExpectedOf({ since: since(courseId, studentId), lacksGroup: owner === undefined }, deadline))
        note(row.id, studentId, { isExpected: false });
    }
  }
  return byKey;
}
