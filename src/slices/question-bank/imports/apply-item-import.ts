import { z } from "zod";
import { applyRefusals } from "#kernel/imports/importer.ts";
import { editsBankOfImport } from "../policy.ts";
import { categoryField } from "../schema.ts";
import { operation } from "../tables.ts";
import { itemImporter } from "./importer.ts";
import { ItemImport, importIdField } from "./schema.ts";

/** Starts a job that adds the questions. It finishes even if nodes fail, and adds each question once. */
export const applyItemImport = operation({
  name: "question-bank.applyItemImport",
  summary: "Adds the exact and degraded questions of an import to the question bank.",
  kind: "command",
  input: z.strictObject({
    importId: importIdField,
    category: categoryField
      .default([])
      .meta({ description: "For questions that have no category in the file." }),
    addDuplicates: z
      .boolean()
      .default(false)
      .meta({ description: "Also adds questions that the bank already has." }),
  }),
  output: ItemImport,
  policy: editsBankOfImport,
  refusals: applyRefusals,
  handle: (context) =>
    itemImporter.apply(context, async () => ({
      category: context.input.category,
      adds_duplicates: context.input.addDuplicates,
    })),
});
