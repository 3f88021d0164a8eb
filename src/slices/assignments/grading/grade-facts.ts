/** What events say about a student's grade. */
import type { Kysely } from "kysely";
import type { GradeFacts } from "../events.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { pseudonymKeyOf } from "./pseudonyms.ts";

/** For a grade, or for a regrade request about it. */
export async function gradeFacts(
  db: Kysely<AssignmentsTables>,
  row: Pick<GradesTable, "assignment_id" | "course_id" | "submission_id" | "student_id">,
): Promise<GradeFacts> {
  return {
    assignmentId: row.assignment_id,
    courseId: row.course_id,
    submissionId: row.submission_id,
    studentId: row.student_id,
    hidesNames: (await pseudonymKeyOf(db, row.assignment_id)) !== null,
  };
}
