import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { submitsAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { Draft, draftFileIdField } from "../submissions/submission-schema.ts";
import { loadSubmissionContext } from "../submissions/submitting.ts";
import { operation } from "../tables.ts";
import { draftFiles, draftOf, draftRow, filesInDraft, touchDraft } from "./drafts.ts";

/** Removes a file from the draft. Submitted files aren't affected. */
export const removeDraftFile = operation({
  name: "assignments.removeDraftFile",
  summary: "Removes a file from your draft.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ assignmentId: assignmentIdField, fileId: draftFileIdField }),
  output: Draft,
  policy: submitsAssignment,
  async handle({ input, found, actor, tx, now, blobs }) {
    const { personId } = personOf(actor);
    const submitter = await loadSubmissionContext(tx, found.row, personId);
    const file = (await filesInDraft(tx, submitter)).find(({ id }) => id === input.fileId);
    if (file === undefined) throw new Refusal("not_found", "Your draft doesn't have this file.");
    await draftFiles.remove({ tx, blobs }, [file]);
    const row = await draftRow(tx, submitter);
    await touchDraft({ tx, now }, submitter, personId, row, row?.text ?? "");
    return draftOf(tx, submitter);
  },
});
