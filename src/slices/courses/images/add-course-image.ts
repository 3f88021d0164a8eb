import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { requireStorage } from "../storage/storage.ts";
import { operation } from "../tables.ts";
import { courseImages } from "./course-images.ts";

const mebibytesMax = 10;

/** Instructions, announcements and descriptions of materials show the image with `![description](image:course/ID)`. */
export const addCourseImage = operation({
  name: "courses.addCourseImage",
  summary: "Adds an image for use in instructions and announcements.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: z.object({ imageId: z.string() }),
  policy: isCourseStaff,
  refusals: { ...fileRefusals, course_storage_full: "too_large" },
  prepare: (context) =>
    requireAttachable(context, {
      kinds: ["png", "jpeg", "gif", "webp"],
      bytesMax: mebibytesMax * 1024 ** 2,
      tooLarge: `An image can have at most ${mebibytesMax} MiB.`,
    }),
  async handle(context) {
    const { courseId } = context.input;
    const upload = uploadOf(context);
    await requireStorage(context, courseId, upload.bytes);
    const imageId = context.newId();
    // The name on the instructor's computer isn't meant for students.
    const file = columnsOfFile({ ...upload, fileName: upload.mediaType.replace("/", ".") });
    await courseImages.insert(context, { ...file, id: imageId, course_id: courseId });
    return { imageId };
  },
});
