import { z } from "zod";
import { warningsInPool } from "../item/math-pool.ts";
import { editsItem } from "../policy.ts";
import { ItemImage, ItemWithWarnings, itemIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { imagesFor } from "./images.ts";
import { itemAt } from "./look-ups.ts";

/** Returns the newest version of an item, or an earlier one. */
export const getItem = operation({
  name: "question-bank.getItem",
  summary: "Returns a question with its key and images.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({
    itemId: itemIdField,
    version: z.int().min(1).optional().meta({ description: "Default: the newest." }),
  }),
  output: z.object({ item: ItemWithWarnings, images: z.array(ItemImage) }),
  policy: editsItem,
  async prepare({ input, found, read }) {
    const { content } = await read((db) => itemAt(db, found.row, input.version));
    return { warnings: await warningsInPool(content) };
  },
  async handle({ input, found: { row }, facts: { warnings }, db }) {
    const item = await itemAt(db, row, input.version);
    return {
      item: { ...item, warnings },
      images: await imagesFor(db, row.course_id, item.content),
    };
  },
});
