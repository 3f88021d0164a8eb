/** Attempts and their files. The first file is in the attempt's own row. */

import type { Kysely } from "kysely";
import { evenInView } from "#kernel/access/private-tables.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { requireOwnStorage } from "#kernel/attachments/own-storage.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { translatable } from "#shared/languages.ts";
import { loadStorageLimits } from "#slices/identity/api.ts";
import type {
  AssignmentsTable,
  AssignmentsTables,
  SubmissionAttemptsTable,
  SubmissionFilesTable,
} from "../tables.ts";
import type { SubmittedWork } from "./submission-schema.ts";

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

/** There is always room for this many earlier attempts of the largest size that the assignment accepts. */
const largestAttemptsKept = 3;

/** Attempts can be unlimited, and withdrawn ones are kept, so the files of earlier attempts have a limit. */
export async function requireRoomForFiles(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  submissionId: string,
): Promise<void> {
  const earlier = { submission_id: submissionId };
  const { attemptBytesMax } = await loadStorageLimits(db);
  requireOwnStorage(
    (await attemptRows.sumBytes(db, earlier)) + (await furtherFiles.sumBytes(db, earlier)),
    Math.max(attemptBytesMax, largestAttemptsKept * assignment.files_max * assignment.file_bytes_max),
    {
      files: translatable("The files in your earlier attempts"),
      advice: "Nothing was submitted. Ask your instructor to allow more or larger files.",
    },
  );
}

/** The bytes of submissions and drafts in each course. Courses without any are missing. */
export async function submittedBytes(
  db: Kysely<AssignmentsTables>,
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const assignments = db.selectFrom("assignments").where("assignments.course_id", "in", courseIds);
  const submissions = assignments.innerJoin("submissions", "submissions.assignment_id", "assignments.id");
  const columns = ["assignments.course_id as courseId", "bytes"] as const;
  const first = submissions
    .innerJoin("submission_attempts", "submission_id", "submissions.id")
    .select(columns);
  const further = submissions
    .innerJoin("submission_files", "submission_id", "submissions.id")
    .select(columns);
  const drafted = assignments
    .innerJoin("submission_draft_files", "assignment_id", "assignments.id")
    .select(columns);
  const rows = await evenInView(db)
    .selectFrom(first.unionAll(further).unionAll(drafted).as("files"))
    .select((each) => ["courseId", each.fn.sum<number>("bytes").as("bytes")])
    .groupBy("courseId")
    .execute();
  return new Map(rows.map(({ courseId, bytes }) => [courseId, Number(bytes)]));
}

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
  attempts: readonly (AttemptKey & FileColumns)[],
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

/** The record of an attempt that staff submitted, or null. `people` includes who submitted it. */
export function staffSubmissionOf(
  { submitted_by, staff_reason: reason, staff_submitted_at: submittedAt }: SubmissionAttemptsTable,
  people: ReadonlyMap<string, { readonly name: string }>,
): SubmittedWork["byStaff"] {
  if (reason === null || submittedAt === null) return null;
  return { name: people.get(submitted_by)?.name ?? "", reason, submittedAt };
}
