/** Feedback files from graders. */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import type { FeedbackFile } from "./grading-schema.ts";
import type { FeedbackFilesTable } from "./grading-tables.ts";

export const feedbackFiles = attachments<AssignmentsTables, FeedbackFilesTable>({
  table: "feedback_files",
  key: ["id"],
  holder: ({ id }) => `feedback:${id}`,
});

/** Loads the feedback files for these grades. Returns those of one grade, in the order in which they were added. */
export async function loadFeedbackFiles(
  db: Kysely<AssignmentsTables>,
  grades: readonly Pick<GradesTable, "submission_id">[],
): Promise<(grade: Pick<GradesTable, "submission_id" | "student_id">) => FeedbackFilesTable[]> {
  const submissionIds = [...new Set(grades.map((grade) => grade.submission_id))];
  const rows = grades.length === 0 ? [] : await feedbackFiles.list(db, { submission_id: submissionIds });
  const bySubmission = Map.groupBy(rows, (row) => row.submission_id);
  const { ownsFeedback } = await loadParticipation(db, [...bySubmission.keys()]);
  return ({ submission_id, student_id }) =>
    (bySubmission.get(submission_id) ?? []).filter((file) => ownsFeedback(student_id, file));
}

/** The bytes of feedback files in each course. Courses without any are missing. */
export async function feedbackBytes(
  db: Kysely<AssignmentsTables>,
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const rows = await db
    .selectFrom("assignments")
    .innerJoin("submissions", "submissions.assignment_id", "assignments.id")
    .innerJoin("feedback_files", "feedback_files.submission_id", "submissions.id")
    .select((each) => ["assignments.course_id as course_id", each.fn.sum<number>("bytes").as("bytes")])
    .where("assignments.course_id", "in", courseIds)
    .groupBy("assignments.course_id")
    .execute();
  return new Map(rows.map(({ course_id, bytes }) => [course_id, Number(bytes)]));
}

export function feedbackFileOf(row: FeedbackFilesTable): FeedbackFile {
  return { feedbackFileId: row.id, file: fileOf(row), addedAt: row.added_at };
}
