import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { ItemFidelity } from "../formats/format.ts";
import { editsBankOfImport } from "../policy.ts";
import { operation } from "../tables.ts";
import { itemImporter } from "./importer.ts";
import { ItemImportLine, importIdField } from "./schema.ts";

/** In the file's order, first as a preview and later as a report. */
export const listItemImportLines = operation({
  name: "question-bank.listItemImportLines",
  summary: "Lists each question of an import: exact, degraded and how, or refused and why.",
  kind: "read",
  input: z.strictObject({ importId: importIdField, outcome: ItemFidelity.optional(), ...pageFields }),
  output: pageOf(ItemImportLine),
  policy: editsBankOfImport,
  async handle({ input, db }) {
    const page = await itemImporter.lines(db, input);
    const items = page.items.map(
      (line): ItemImportLine => ({
        position: line.position,
        place: line.place,
        title: line.title,
        outcome: line.outcome,
        notes: line.notes,
        isDuplicate: line.is_duplicate,
        skipped: line.skipped,
        item: line.item ?? null,
        itemId: line.item_id,
      }),
    );
    return { ...page, items };
  },
});
