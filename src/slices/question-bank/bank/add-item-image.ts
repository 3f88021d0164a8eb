import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { courseIdField, requireStorage } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { imageBytesMax, imageKinds } from "../schema.ts";
import { operation } from "../tables.ts";
import { addImage } from "./images.ts";

/** Items show it with `![description](image:ID)`. If none does within a week, it's deleted. */
export const addItemImage = operation({
  name: "question-bank.addItemImage",
  summary: "Adds an image for use in questions.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: z.object({ imageId: z.string() }),
  policy: editsBank,
  refusals: { ...fileRefusals, course_storage_full: "too_large" },
  prepare: (context) =>
    requireAttachable(context, {
      kinds: imageKinds,
      bytesMax: imageBytesMax,
      tooLarge: `An image can have at most ${imageBytesMax / 1024 ** 2} MiB.`,
    }),
  async handle(context) {
    const file = uploadOf(context);
    await requireStorage(context, context.input.courseId, file.bytes);
    return { imageId: await addImage(context, context.input.courseId, file) };
  },
});
