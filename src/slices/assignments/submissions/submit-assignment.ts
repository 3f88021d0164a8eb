import { z } from "zod";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { fileRefusals, pagesOf } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { gradesSharingLateDays } from "#slices/activities/api.ts";
import { requireAccepted } from "../drafts/accepted-files.ts";
import { audienceOfWork, submitsAssignment } from "../policy.ts";
import { signerOf } from "../receipts/signing.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { SubmissionReceipt } from "./submission-schema.ts";
import { loadSubmissionContext, submitRefusals, takeAttempt } from "./submitting.ts";

/**
 * Submits one file as the student's next attempt, without a draft, and returns a receipt. For programs and single
 * files. Late work is accepted and marked as late. Earlier attempts are kept, and the latest one is graded.
 */
export const submitAssignment = operation({
  name: "assignments.submitAssignment",
  summary: "Submits a file for an assignment, and returns a receipt with the file's hash.",
  kind: "command",
  hasDeadline: true,
  queue: "submissions",
  accepts: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField, uploadId: uploadIdField }),
  output: SubmissionReceipt,
  policy: submitsAssignment,
  audience: ({ found }) => audienceOfWork(found.row),
  refusals: { ...fileRefusals, ...submitRefusals, no_files: "failed_precondition" },
  announcesGrades: ({ found, actor, ...school }) =>
    gradesSharingLateDays(school, found.row, personOf(actor).personId),
  async prepare({ found, blob, services }) {
    const file = uploadOf({ blob });
    requireAccepted(file, found.row);
    // Opened only to refuse a file now that graders couldn't open later.
    await pagesOf(file, services);
    return { sign: signerOf(services) };
  },
  async handle({ found, actor, tx, now, newId, random, emit, blob, blobs, facts, slices }) {
    const file = uploadOf({ blob });
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    if (submitter.assignment.files_max === 0)
      throw new Refusal("no_files", "This assignment accepts only text, no files.");
    requireAccepted(file, submitter.assignment);
    const work = { files: [columnsOfFile(file)], text: null };
    return takeAttempt(
      { tx, now, newId, random, emit, blobs, slices },
      submitter,
      personId,
      work,
      facts.sign,
    );
  },
});
