import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { gradesSharingLateDays, requireCostSeen, seenCostFields } from "#slices/activities/api.ts";
import { audienceOfWork, submitsAssignment } from "../policy.ts";
import { signerOf } from "../receipts/signing.ts";
import { assignmentIdField } from "../schema.ts";
import { recordWork } from "../submissions/facts.ts";
import { nextAttempt } from "../submissions/next-attempt.ts";
import { draftVersionField, SubmissionReceipt, textAnswerField } from "../submissions/submission-schema.ts";
import { addAttempt, loadSubmissionContext, requireOpen, submitRefusals } from "../submissions/submitting.ts";
import { type AssignmentsTable, operation, type SubmissionDraftFilesTable } from "../tables.ts";
import { requireAccepted } from "./accepted-files.ts";
import { draftFiles, draftRow, filesInDraft, requireDraftVersion, writeDraft } from "./drafts.ts";

/**
 * Submits the draft as the next attempt and empties it. The version is the one on the screen, so a double click or
 * another window doesn't create a second attempt.
 */
export const submitDraft = operation({
  name: "assignments.submitDraft",
  summary: "Submits your draft, and returns a signed receipt with hashes of the files and text.",
  kind: "command",
  hasDeadline: true,
  queue: "submissions",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    version: draftVersionField,
    text: textAnswerField
      .optional()
      .meta({ description: "Replaces the draft's text, so that you don't have to save it first." }),
    savingText: textAnswerField.optional().meta({
      description:
        "The text of a `saveDraft` with this version that hasn't been answered yet. It's no conflict if that was saved first.",
    }),
    ...seenCostFields,
    queuedAt: instantField(
      "start",
      "When you submitted it without a network. Graders see this as your claim. Only the time of arrival decides whether it's late.",
    ).optional(),
  }),
  output: SubmissionReceipt,
  policy: submitsAssignment,
  audience: ({ input, found }) => (input.text === undefined ? "none" : audienceOfWork(found.row)),
  refusals: {
    ...submitRefusals,
    stale_version: "conflict",
    late_now: "failed_precondition",
    nothing_to_submit: "failed_precondition",
    too_many_files: "failed_precondition",
    no_text: "failed_precondition",
    unsupported_type: "unsupported_type",
    upload_expired: "failed_precondition",
  },
  announcesGrades: ({ found, actor, ...school }) =>
    gradesSharingLateDays(school, found.row, personOf(actor).personId),
  prepare: async ({ services }) => ({ sign: signerOf(services) }),
  async handle({ input, found, actor, tx, now: sentAt, newId, random, emit, blobs, facts, slices }) {
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    const [row, files] = await Promise.all([draftRow(tx, submitter), filesInDraft(tx, submitter)]);
    // Whether the only change since the client's version is the save of `savingText`. An empty text doesn't prove that, because
    // submitting empties the draft too.
    const wasSaved =
      row?.text === input.savingText && Boolean(row?.text) && row?.version === input.version + 1;
    // This call may have waited while a later one changed the draft, so it counts from the last change. Saving the text that came
    // with this call doesn't count as a change.
    const changedAt = wasSaved ? files.map((file) => file.added_at) : [row?.updated_at ?? 0];
    const now = Math.max(sentAt, ...changedAt);
    requireOpen(submitter, now);
    if (!wasSaved) requireDraftVersion(row, input.version);
    const written = input.text ?? row?.text ?? "";
    const text = written.trim() === "" ? null : written;
    requireWork(submitter.assignment, files, text);
    await requireCostSeen({ database: tx, actor, now, slices }, nextAttempt(tx, submitter, personId), input);
    const context = { tx, now, newId, random, emit, blobs, slices };
    const work = { files, text, queuedAt: input.queuedAt };
    const { receipt, changedIds } = await addAttempt(context, submitter, personId, work, facts.sign);
    await draftFiles.remove({ tx, blobs }, files);
    await writeDraft({ tx, now }, submitter, personId, row, "");
    await recordWork(tx, found.row.id, [...changedIds, submitter.owner.key]);
    return receipt;
  },
});

/** The draft may contain something that was allowed earlier but isn't now. */
function requireWork(
  assignment: AssignmentsTable,
  files: readonly SubmissionDraftFilesTable[],
  text: string | null,
): void {
  if (files.length === 0 && text === null)
    throw new Refusal("nothing_to_submit", "Your draft is empty. Add a file or write something first.");
  if (files.length > assignment.files_max)
    throw new Refusal(
      "too_many_files",
      `This assignment now accepts only ${assignment.files_max} files. Remove some from your draft, then submit it.`,
    );
  if (text !== null && !assignment.accepts_text)
    throw new Refusal("no_text", "This assignment now accepts only files. Delete the text, then submit.");
  for (const file of files) requireAccepted(fileOf(file), assignment);
}
