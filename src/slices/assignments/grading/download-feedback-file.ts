import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { operation } from "../tables.ts";
import { feedbackFileIdField, seesFeedbackFile } from "./grading-policy.ts";

/** Returns a feedback file. */
export const downloadFeedbackFile = operation({
  name: "assignments.downloadFeedbackFile",
  summary: "Downloads a file that was returned with a submission.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ feedbackFileId: feedbackFileIdField }),
  output: FileReference,
  policy: seesFeedbackFile,
  handle: async ({ found }) => fileOf(found.row),
});
