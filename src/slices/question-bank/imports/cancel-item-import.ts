import { z } from "zod";
import { cancelRefusals } from "#kernel/imports/importer.ts";
import { editsBankOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { itemImporter } from "./importer.ts";
import { ItemImport, importIdField } from "./schema.ts";

/** A running import can't be canceled, so that nothing is half done. */
export const cancelItemImport = operation({
  name: "question-bank.cancelItemImport",
  summary: "Cancels an import of questions that hasn't been applied.",
  kind: "command",
  input: z.strictObject({ importId: importIdField }),
  output: ItemImport,
  policy: editsBankOfImport,
  refusals: cancelRefusals,
  handle: (context) => itemImporter.cancel(context),
});
