import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { idField } from "#slices/courses/api.ts";
import { keepsGradebookOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { gradeImporter } from "./importer.ts";
import { choicesPerCallMax, GradeImport, ImportChoice } from "./schema.ts";

/**
 * Chooses a value for some conflicts, or for all that have no choice of their own. You can change this until the import
 * is applied.
 */
export const resolveGradeConflicts = operation({
  name: "grades.resolveGradeConflicts",
  summary: "Resolves conflicts of an import, by choosing the value in the file or the one in Lyceum.",
  kind: "command",
  input: z.strictObject({
    importId: idField("the import"),
    choice: ImportChoice,
    positions: z.array(z.int().nonnegative()).max(choicesPerCallMax).default([]).meta({
      description:
        "The `position` of each cell to resolve. Empty for all conflicts that weren't resolved one by one.",
    }),
  }),
  output: GradeImport,
  policy: keepsGradebookOfImport,
  refusals: { not_ready: "failed_precondition" },
  async handle({ input: { importId, choice, positions }, found: { row }, tx, actor }) {
    if (row.state !== "ready")
      throw new Refusal(
        "not_ready",
        "You can only resolve conflicts after the file was read and before the import is applied.",
      );
    if (positions.length === 0) {
      await tx
        .updateTable("grade_imports")
        .set({ default_choice: choice })
        .where("id", "=", importId)
        .execute();
      return gradeImporter.show(tx, actor, importId);
    }
    const cells = await tx
      .selectFrom("grade_import_cells")
      .select(["position", "choice"])
      .where("import_id", "=", importId)
      .where("outcome", "=", "conflict")
      .where("position", "in", positions)
      .execute();
    if (cells.length < new Set(positions).size)
      throw invalidField("positions", "One of these cells isn't a conflict of this import.");
    await tx
      .updateTable("grade_import_cells")
      .set({ choice })
      .where("import_id", "=", importId)
      .where("position", "in", positions)
      .execute();
    const fresh = cells.filter((cell) => cell.choice === null).length;
    await tx
      .updateTable("grade_imports")
      .set({ chosen: row.chosen + fresh })
      .where("id", "=", importId)
      .execute();
    return gradeImporter.show(tx, actor, importId);
  },
});
