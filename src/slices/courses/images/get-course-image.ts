import { z } from "zod";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { courseRow } from "../access/course-row.ts";
import { onlyMembers } from "../access/decide-in-course.ts";
import { idField } from "../schema.ts";
import { type CoursesTables, operation } from "../tables.ts";

const rows = courseRow<CoursesTables>()({ table: "course_images", noun: "image", idField: "imageId" });

/** Nothing lists these images and their ids can't be guessed, so students only get those in texts that they can read. */
export const getCourseImage = operation({
  name: "courses.getCourseImage",
  summary: "Downloads an image from instructions or an announcement.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ imageId: idField("the image") }),
  output: FileReference,
  policy: rows.policy("is in the image's course", onlyMembers),
  handle: async ({ found }) => fileOf(found.row),
});
