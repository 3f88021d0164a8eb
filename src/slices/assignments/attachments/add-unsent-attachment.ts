import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { uploadIdField } from "#kernel/files/held-blobs.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { Attachment } from "../schema.ts";
import { operation } from "../tables.ts";
import { addAttachment, attachmentRefusals, attachmentRule } from "./attachments.ts";
import { unsent } from "./unsent-attachments.ts";

/** Send its id to `createAssignment` within a day. Otherwise the file is deleted. */
export const addUnsentAttachment = operation({
  name: "assignments.addUnsentAttachment",
  summary: "Adds a file for an assignment that you're about to create.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: Attachment,
  policy: isCourseStaff,
  refusals: attachmentRefusals,
  prepare: (context) => requireAttachable(context, attachmentRule),
  handle: (context) => addAttachment(context, context.input.courseId, unsent),
});
