import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter, importCellsOf } from "./importer.ts";
import { GradeImportCell, GradeImportOutcome } from "./schema.ts";

/**
 * Lists the cells of an import in the file's order, as a preview and later as a report. Unchanged cells are only
 * counted.
 */
export const listGradeImportCells = operation({
  name: "grades.listGradeImportCells",
  summary:
    "Lists the cells of an import that differ from the gradebook and what happens to each, optionally only those with one outcome.",
  kind: "read",
  input: z.strictObject({
    importId: idField("the import"),
    outcome: GradeImportOutcome.optional(),
    ...pageFields,
  }),
  output: pageOf(GradeImportCell),
  policy: keepsGradebookOfImport,
  async handle({ input, db }) {
    const page = await gradeImporter.lines(db, input);
    return { ...page, items: await importCellsOf(db, page.items) };
  },
});
