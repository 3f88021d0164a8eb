import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { fileRefusals, requireFile } from "#kernel/files/file-kinds.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { CourseImport, packageBytesMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter, importHistory } from "./importer.ts";

/** Returns immediately, while a job reads the package. The course doesn't change before `applyCourseImport`. */
export const uploadCourseImport = operation({
  name: "course-import.uploadCourseImport",
  summary:
    "Uploads a Common Cartridge, Canvas export, Moodle backup or SCORM package, and prepares a report on each item.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ courseId: courseIdField, uploadId: uploadIdField }),
  output: CourseImport,
  policy: isCourseStaff,
  refusals: fileRefusals,
  async prepare(context) {
    const file = uploadOf(context);
    if (file.bytes > packageBytesMax)
      throw new Refusal(
        "too_large",
        `A package can have at most ${packageBytesMax / 1024 ** 3} GB. Export the course in parts, or without its videos.`,
      );
    requireFile(file);
  },
  handle: async (context) =>
    courseImporter.upload(context, {
      course_id: context.input.courseId,
      format: null,
      title: "",
      present: 0,
      kinds: [],
      history: await importHistory(context.tx, context.input.courseId),
      as_drafts: false,
      without_dates: false,
      applied_to: -1,
      added: 0,
      undo_state: null,
      undone_by: null,
      kept: 0,
    }),
});
