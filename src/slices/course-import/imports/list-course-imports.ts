import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { CourseImport } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter } from "./importer.ts";

/** Imports are kept for 30 days. */
export const listCourseImports = operation({
  name: "course-import.listCourseImports",
  summary: "Lists the packages that were uploaded to a course, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(CourseImport),
  policy: isCourseStaff,
  handle: (context) => courseImporter.list(context, context.input.courseId),
});
