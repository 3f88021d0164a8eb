import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { keepsGradebook } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter } from "./importer.ts";
import { GradeImport } from "./schema.ts";

/** Lists a course's recent imports of grades, newest first. */
export const listGradeImports = operation({
  name: "grades.listGradeImports",
  summary: "Lists imports of grades into a course's gradebook, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(GradeImport),
  policy: keepsGradebook,
  handle: (context) => gradeImporter.list(context, context.input.courseId),
});
