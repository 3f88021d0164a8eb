import { z } from "zod";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { requireStorage } from "../storage/storage.ts";
import { operation } from "../tables.ts";
import { announcementFileOf, announcementFiles } from "./announcement-files.ts";
import { AnnouncementFile, announcementFileBytesMax } from "./announcement-schema.ts";

/** Adds a file for an announcement that you're writing. If you don't post it within a day, the file is deleted. */
export const addAnnouncementFile = operation({
  name: "courses.addAnnouncementFile",
  summary: "Adds a file to an announcement you're writing.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: AnnouncementFile,
  policy: isCourseStaff,
  refusals: {
    ...fileRefusals,
    course_storage_full: "too_large",
    too_many_files: "failed_precondition",
  },
  async prepare({ blob, services }) {
    await requireAttachable(
      { blob, services },
      {
        bytesMax: announcementFileBytesMax,
        tooLarge: `A file in an announcement can have at most ${announcementFileBytesMax / 1024 ** 2} MiB. Add larger files to the course materials.`,
      },
    );
  },
  async handle(context) {
    await requireStorage(context, context.input.courseId, uploadOf(context).bytes);
    return announcementFileOf(await announcementFiles.add(context));
  },
});
