import { z } from "zod";
import { cancelRefusals } from "#kernel/imports/importer.ts";
import { isStaffOfImport } from "../policy.ts";
import { CourseImport, importIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter } from "./importer.ts";

/** To reverse an import that was already applied, use `undoCourseImport`. */
export const cancelCourseImport = operation({
  name: "course-import.cancelCourseImport",
  summary: "Cancels an import of a package that hasn't been applied.",
  kind: "command",
  input: z.strictObject({ importId: importIdField }),
  output: CourseImport,
  policy: isStaffOfImport,
  refusals: cancelRefusals,
  handle: (context) => courseImporter.cancel(context),
});
