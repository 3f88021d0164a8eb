import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { audienceOfWork, submitsAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { Draft, draftVersionField, textAnswerField } from "../submissions/submission-schema.ts";
import { loadSubmissionContext, openRefusals, requireOpen } from "../submissions/submitting.ts";
import { operation } from "../tables.ts";
import { draftOf, draftRow, requireDraftVersion, touchDraft, writeDraft } from "./drafts.ts";

/** Saves the text of a draft. The version protects changes from another window or device. */
export const saveDraft = operation({
  name: "assignments.saveDraft",
  summary: "Saves the text of your draft.",
  kind: "command",
  hasDeadline: true,
  // Later saves only change the draft's own row, and a class sends too many of them for one queue.
  queue: ({ version }) => (version === 0 ? "submissions" : null),
  input: z.strictObject({
    assignmentId: assignmentIdField,
    text: textAnswerField,
    version: draftVersionField,
  }),
  output: Draft,
  policy: submitsAssignment,
  audience: ({ found }) => audienceOfWork(found.row),
  refusals: {
    stale_version: "conflict",
    no_text: "failed_precondition",
    ...openRefusals,
  },
  async handle({ input, found, actor, tx, now }) {
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    requireOpen(submitter, now);
    // An empty text is always allowed, so that students can remove one from when the assignment still accepted text.
    if (!submitter.assignment.accepts_text && input.text.trim() !== "")
      throw new Refusal("no_text", "This assignment accepts only files, no text.");
    const row = await draftRow(tx, submitter);
    requireDraftVersion(row, input.version);
    // The student's standing only records whether there is a text, so it's only updated when that changes.
    const save = Boolean(row?.text) === Boolean(input.text) ? writeDraft : touchDraft;
    await save({ tx, now }, submitter, personId, row, input.text);
    return draftOf(tx, submitter);
  },
});
