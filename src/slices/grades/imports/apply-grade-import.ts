import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { applyRefusals } from "#kernel/imports/importer.ts";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradesOfImport } from "./apply-lines.ts";
import { gradeImporter, openConflictsOf } from "./importer.ts";
import { GradeImport } from "./schema.ts";

/**
 * Starts to apply the import as previewed. A job sets one cell after the other and finishes even if nodes fail. Only
 * one import per course runs at a time.
 */
export const applyGradeImport = operation({
  name: "grades.applyGradeImport",
  summary: "Applies an import of grades as previewed. All conflicts must be resolved first.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({ importId: idField("the import") }),
  output: GradeImport,
  policy: keepsGradebookOfImport,
  refusals: {
    ...applyRefusals,
    conflicts_open: "failed_precondition",
  },
  changesGrades: ({ found, ...school }) => gradesOfImport(school, found.row),
  handle: (context) =>
    gradeImporter.apply(context, async (row) => {
      const openConflicts = openConflictsOf(row);
      if (openConflicts > 0)
        throw new Refusal(
          "conflicts_open",
          `${openConflicts} conflicts are unresolved. Choose the value in the file or the one in Lyceum.`,
        );
      return {};
    }),
});
