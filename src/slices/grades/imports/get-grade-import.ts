import { z } from "zod";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter } from "./importer.ts";
import { GradeImport } from "./schema.ts";

export const getGradeImport = operation({
  name: "grades.getGradeImport",
  summary:
    "Returns the progress of an import of grades, its changes, and the number of unresolved conflicts.",
  kind: "read",
  input: z.strictObject({ importId: idField("the import") }),
  output: GradeImport,
  policy: keepsGradebookOfImport,
  handle: ({ db, actor, input }) => gradeImporter.show(db, actor, input.importId),
});
