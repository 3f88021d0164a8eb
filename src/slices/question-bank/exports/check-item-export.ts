import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { itemVersions, poolQuery } from "../bank/look-ups.ts";
import { ItemFidelity, ItemFormat } from "../formats/format.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import { choiceFields } from "./chosen-items.ts";

const ItemExportLine = z
  .object({ itemId: z.string(), title: z.string(), outcome: ItemFidelity, notes: z.array(serverText) })
  .meta({ id: "ItemExportLine" });

/** The report of an export. Each question is written, read back and compared. */
export const checkItemExport = operation({
  name: "question-bank.checkItemExport",
  summary: "Says what an export does to each question: exact, degraded and how, or refused and why.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ ...choiceFields, format: ItemFormat, ...pageFields }),
  output: pageOf(ItemExportLine),
  policy: editsBank,
  async handle({ input, db }) {
    const page = await pageById(poolQuery(db, input.courseId, input).selectAll(), input, "oldest first");
    const items = await itemVersions(
      db,
      page.items.map(({ id, version }) => ({ itemId: id, version })),
    );
    const { checkExport } = await import("../formats/check-export.ts");
    const lines = items.map((item) => {
      // A title that only repeats the text isn't lost.
      const title = item.title === item.excerpt ? "" : item.title;
      const { fidelity, notes } = checkExport(input.format, { ...item, title });
      return { itemId: item.itemId, title: item.title, outcome: fidelity, notes };
    });
    return { ...page, items: lines };
  },
});
