import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { submitsAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { draftFileIdField } from "../submissions/submission-schema.ts";
import { loadSubmissionContext } from "../submissions/submitting.ts";
import { operation } from "../tables.ts";
import { filesInDraft } from "./drafts.ts";

/** Returns a file of your own draft. */
export const downloadDraftFile = operation({
  name: "assignments.downloadDraftFile",
  summary: "Downloads a file from your draft.",
  kind: "read",
  underView: "closed",
  returns: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField, fileId: draftFileIdField }),
  output: FileReference,
  policy: submitsAssignment,
  async handle({ input, found, actor, db }) {
    const submitter = await loadSubmissionContext(db, found.row, personOf(actor).personId);
    const file = (await filesInDraft(db, submitter)).find(({ id }) => id === input.fileId);
    if (file === undefined) throw new Refusal("not_found", "Your draft doesn't have this file.");
    return fileOf(file);
  },
});
