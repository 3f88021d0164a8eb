import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { versionField } from "#slices/courses/api.ts";
import { ItemContent } from "../item/content.ts";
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
import { gradesOfItem } from "./key-users.ts";
import { itemAt } from "./look-ups.ts";
import { prepareSaving, saveItem, savingRefusals } from "./save-item.ts";

/** Changes what is sent. A corrected key regrades earlier answers, unless the question now asks something else. */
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
  async prepare(context) {
    const { input, found, read } = context;
    await checkMath(input.content);
    const current = await read((db) => itemAt(db, found.row));
    if (input.content === undefined) return prepareSaving(context, current, current.content);
    if (input.content.type !== current.content.type)
      throw invalidField(
        "content.type",
        "A saved question keeps its type, so that its answers still fit. Create a new one.",
      );
    // New parts get their ids when they're saved, and no grade depends on those.
    const content = contentToStore(input.content, current.content, { newId: () => "", isMathChecked: true });
    return prepareSaving(context, current, content);
  },
  changesGrades: ({ found, facts }) => gradesOfItem(found.courseId, facts.forecasts),
  handle: (context) =>
    saveItem(context, (item) => {
      const { input, newId } = context;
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
