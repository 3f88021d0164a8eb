import { z } from "zod";
import { isStaffOfImport } from "../policy.ts";
import { CourseImport, importIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter } from "./importer.ts";

/** `listCourseImportLines` has the items. */
export const getCourseImport = operation({
  name: "course-import.getCourseImport",
  summary: "Returns the progress of an import, and how many of its items are exact, degraded or refused.",
  kind: "read",
  input: z.strictObject({ importId: importIdField }),
  output: CourseImport,
  policy: isStaffOfImport,
  handle: ({ db, actor, input }) => courseImporter.show(db, actor, input.importId),
});
