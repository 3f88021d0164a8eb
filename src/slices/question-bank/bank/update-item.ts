import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { ItemContent, tidied } from "../item/content.ts";
import { warningsInPool } from "../item/math-pool.ts";
import { editsItem } from "../policy.ts";
import {
  categoryField,
  Difficulty,
  ItemWithWarnings,
  itemIdField,
  pointsField,
  tagsField,
  titleField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { checkMath, contentToStore } from "./add-items.ts";
import { itemAt } from "./look-ups.ts";
import { saveItem, savingRefusals } from "./save-item.ts";

/** Changes what is sent. A regrade recognizes the options of earlier answers by their text. */
export const updateItem = operation({
  name: "question-bank.updateItem",
  summary: "Changes a question. Earlier versions are kept.",
  kind: "command",
  input: z.strictObject({
    itemId: itemIdField,
    version: versionField("the question"),
    content: ItemContent.optional(),
    title: titleField.optional(),
    category: categoryField.optional(),
    tags: tagsField.optional(),
    difficulty: Difficulty.optional(),
    points: pointsField.optional(),
  }),
  output: ItemWithWarnings,
  policy: editsItem,
  refusals: savingRefusals,
  async prepare({ input, found, read }) {
    await checkMath(input.content);
    const content = input.content ?? (await read((db) => itemAt(db, found.row))).content;
    return { warnings: await warningsInPool(tidied(content)) };
  },
  handle: (context) =>
    saveItem(context, (item) => {
      const { input, newId } = context;
      if (input.content !== undefined && input.content.type !== item.content.type)
        throw invalidField(
          "content.type",
          "A saved question keeps its type, so that its answers still fit. Create a new one.",
        );
      return {
        content:
          input.content === undefined
            ? item.content
            : contentToStore(input.content, item.content, { newId, isMathChecked: true }),
        title: input.title ?? item.title,
        category: input.category ?? item.category,
        tags: input.tags ?? item.tags,
        difficulty: input.difficulty ?? item.difficulty,
        points: input.points ?? item.points,
      };
    }),
});
