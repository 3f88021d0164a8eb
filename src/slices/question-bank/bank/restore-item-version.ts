import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { warningsInPool } from "../item/math-pool.ts";
import { editsItem } from "../policy.ts";
import { ItemWithWarnings, itemIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { itemAt } from "./look-ups.ts";
import { saveItem, savingRefusals } from "./save-item.ts";

/** Saves earlier content as the newest version. Its parts keep their ids. */
export const restoreItemVersion = operation({
  name: "question-bank.restoreItemVersion",
  summary: "Restores an earlier version of a question.",
  kind: "command",
  input: z.strictObject({
    itemId: itemIdField,
    version: versionField("the question"),
    fromVersion: z.int().min(1).meta({ description: "The version to restore." }),
  }),
  output: ItemWithWarnings,
  policy: editsItem,
  refusals: savingRefusals,
  async prepare({ input, found, read }) {
    const { content } = await read((db) => itemAt(db, found.row, input.fromVersion));
    return { content, warnings: await warningsInPool(content) };
  },
  handle: (context) => saveItem(context, (item) => ({ ...item, content: context.facts.content })),
});
