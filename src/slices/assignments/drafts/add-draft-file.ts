import { z } from "zod";
import { isNearDeadline } from "#kernel/attachments/attachments.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { fileRefusals, pagesOf } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { audienceOfWork, submitsAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { Draft } from "../submissions/submission-schema.ts";
import { loadSubmissionContext, openRefusals, requireOpen } from "../submissions/submitting.ts";
import { operation } from "../tables.ts";
import { requireAccepted } from "./accepted-files.ts";
import { draftFiles, draftOf, draftRow, touchDraft } from "./drafts.ts";

/** Adds a file to the draft. Nothing is submitted yet, and the file is now on all of the student's devices. */
export const addDraftFile = operation({
  name: "assignments.addDraftFile",
  summary: "Adds a file to your draft.",
  kind: "command",
  hasDeadline: true,
  queue: "submissions",
  accepts: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField, uploadId: uploadIdField }),
  output: Draft,
  policy: submitsAssignment,
  audience: ({ found }) => audienceOfWork(found.row),
  refusals: {
    ...fileRefusals,
    too_many_files: "failed_precondition",
    ...openRefusals,
  },
  async prepare({ found, blob, services, read, actor, now }) {
    const file = uploadOf({ blob });
    requireAccepted(file, found.row);
    if (file.mediaType !== "application/pdf") return;
    const { dates } = await read((db) => loadSubmissionContext(db, found.row, personOf(actor).personId));
    // Opened only to refuse a file now that graders couldn't open later.
    if (!isNearDeadline([dates.dueAt, dates.untilAt], now)) await pagesOf(file, services);
  },
  async handle(context) {
    const { found, actor, tx, now, newId } = context;
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    const { assignment, owner } = submitter;
    requireOpen(submitter, now);
    requireAccepted(uploadOf(context), assignment);
    const max = assignment.files_max;
    await draftFiles.add(
      context,
      { id: newId(), assignment_id: assignment.id, owner_key: owner.key, added_by: personId, added_at: now },
      { per: ["assignment_id", "owner_key"], max, code: "too_many_files", message: tooMany(max) },
    );
    const row = await draftRow(tx, submitter);
    await touchDraft({ tx, now }, submitter, personId, row, row?.text ?? "");
    return draftOf(tx, submitter);
  },
});

function tooMany(filesMax: number): string {
  if (filesMax === 0) return "This assignment accepts only text, no files.";
  const files = filesMax === 1 ? "1 file" : `${filesMax} files`;
  return `This assignment accepts ${files} per attempt. Remove one from your draft first.`;
}
