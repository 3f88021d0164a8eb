import { z } from "zod";
import { editsBankOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { itemImporter } from "./importer.ts";
import { ItemImport, importIdField } from "./schema.ts";

/** Returns an import with its counts. `listItemImportLines` has the questions. */
export const getItemImport = operation({
  name: "question-bank.getItemImport",
  summary: "Returns the progress of an import of questions, and how many are exact, degraded or refused.",
  kind: "read",
  input: z.strictObject({ importId: importIdField }),
  output: ItemImport,
  policy: editsBankOfImport,
  handle: ({ db, actor, input }) => itemImporter.show(db, actor, input.importId),
});
