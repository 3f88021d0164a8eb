import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { ownStorageRefusals } from "#kernel/attachments/own-storage.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField } from "#kernel/files/held-blobs.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { tutorFiles } from "./attachments.ts";
import { asksTutor } from "./policy.ts";
import { Attachment } from "./schema.ts";

const mebibytesMax = 10;

/** Adds a file for your next question. If you don't ask about it within a day, it's deleted. */
export const attachFile = operation({
  name: "tutor.attachFile",
  summary: "Adds a file or photo of your work, to ask the tutor about it.",
  kind: "command",
  accepts: "blob",
  isPrivate: true,
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: Attachment,
  policy: asksTutor,
  refusals: { ...fileRefusals, ...ownStorageRefusals, too_many_attachments: "failed_precondition" },
  prepare: (context) =>
    requireAttachable(context, {
      kinds: ["pdf", "document", "text", "png", "jpeg"],
      bytesMax: mebibytesMax * 1024 ** 2,
      tooLarge: `A file for the tutor can have at most ${mebibytesMax} MiB. Attach only the part that you're asking about.`,
    }),
  async handle(context) {
    const row = await tutorFiles.add(context);
    return { attachmentId: row.id, file: fileOf(row) };
  },
});
