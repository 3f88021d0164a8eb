/** Feedback files from graders. */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { AssignmentsTables } from "../tables.ts";
import type { FeedbackFile } from "./grading-schema.ts";
import type { FeedbackFilesTable } from "./grading-tables.ts";

export const feedbackFiles = attachments<AssignmentsTables, FeedbackFilesTable>({
  table: "feedback_files",
  key: ["id"],
  holder: ({ id }) => `feedback:${id}`,
});

/** The feedback files of each submission, in the order in which they were added. */
export async function feedbackFilesOf(
  db: Kysely<AssignmentsTables>,
  submissionIds: readonly string[],
): Promise<ReadonlyMap<string, readonly FeedbackFile[]>> {
  if (submissionIds.length === 0) return new Map();
  const rows = await feedbackFiles.list(db, { submission_id: [...new Set(submissionIds)] });
  const bySubmission = Map.groupBy(rows, (row) => row.submission_id);
  return new Map([...bySubmission].map(([id, files]) => [id, files.map(feedbackFileOf)]));
}

export function feedbackFileOf(row: FeedbackFilesTable): FeedbackFile {
  return { feedbackFileId: row.id, file: fileOf(row), addedAt: row.added_at };
}
