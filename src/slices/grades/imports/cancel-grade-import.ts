import { z } from "zod";
import { cancelRefusals } from "#kernel/imports/importer.ts";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter } from "./importer.ts";
import { GradeImport } from "./schema.ts";

/** Cancels an import before it is applied. A running import can't be canceled, so that nothing is half done. */
export const cancelGradeImport = operation({
  name: "grades.cancelGradeImport",
  summary: "Cancels an import of grades that hasn't been applied.",
  kind: "command",
  input: z.strictObject({ importId: idField("the import") }),
  output: GradeImport,
  policy: keepsGradebookOfImport,
  refusals: cancelRefusals,
  handle: (context) => gradeImporter.cancel(context),
});
