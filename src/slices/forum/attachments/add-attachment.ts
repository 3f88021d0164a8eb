import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { ownStorageRefusals } from "#kernel/attachments/own-storage.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField } from "#kernel/files/held-blobs.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { writesInCourse } from "../policy.ts";
import { Attachment, attachmentBytesMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { attachmentOf, threadFiles } from "./attachments.ts";

/** Adds a file for a question or answer that you're writing. If you don't send it within a day, the file is deleted. */
export const addAttachment = operation({
  name: "forum.addAttachment",
  summary: "Adds a file to a question, answer or follow-up you're writing.",
  kind: "command",
  audience: "none",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: Attachment,
  policy: writesInCourse,
  refusals: { ...fileRefusals, ...ownStorageRefusals, too_many_attachments: "failed_precondition" },
  prepare: (context) =>
    requireAttachable(context, {
      bytesMax: attachmentBytesMax,
      tooLarge: `A file in a question can have at most ${attachmentBytesMax / 1024 ** 2} MiB.`,
    }),
  handle: async (context) => attachmentOf(await threadFiles.add(context), true),
});
