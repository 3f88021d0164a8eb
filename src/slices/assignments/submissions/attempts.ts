/** Attempts and their files. The first file is in the attempt's own row. */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { AssignmentsTables, SubmissionAttemptsTable, SubmissionFilesTable } from "../tables.ts";

type AttemptKey = Pick<SubmissionAttemptsTable, "submission_id" | "attempt">;

const holder = (row: AttemptKey) => `submissions:${row.submission_id}:${row.attempt}`;

export const attemptRows = attachments<AssignmentsTables, SubmissionAttemptsTable>({
  table: "submission_attempts",
  key: ["submission_id", "attempt"],
  holder,
});

export const furtherFiles = attachments<AssignmentsTables, SubmissionFilesTable>({
  table: "submission_files",
  key: ["submission_id", "attempt", "place"],
  holder,
});

/** The files of an attempt in order, from its row and those of its further files. */
export function filesOf(
  attempt: Pick<SubmissionAttemptsTable, keyof FileColumns>,
  further: readonly FileColumns[],
): FileReference[] {
  const first = attempt.file_name === "" ? [] : [fileOf(attempt)];
  return [...first, ...further.map(fileOf)];
}

/** The files of each attempt of these submissions, by `attemptKey`. */
export async function filesOfAttempts(
  db: Kysely<AssignmentsTables>,
  attempts: readonly SubmissionAttemptsTable[],
): Promise<ReadonlyMap<string, readonly FileReference[]>> {
  if (attempts.length === 0) return new Map();
  const submissionIds = [...new Set(attempts.map((attempt) => attempt.submission_id))];
  const further = await furtherFiles.list(db, { submission_id: submissionIds });
  const byAttempt = Map.groupBy(further, attemptKey);
  return new Map(
    attempts.map((attempt) => [
      attemptKey(attempt),
      filesOf(attempt, byAttempt.get(attemptKey(attempt)) ?? []),
    ]),
  );
}

export function attemptKey(row: AttemptKey): string {
  return `${row.submission_id} ${row.attempt}`;
}
