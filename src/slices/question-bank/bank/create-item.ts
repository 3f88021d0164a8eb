import { z } from "zod";
import { present } from "#base/assert.ts";
import { changedBy, courseIdField } from "#slices/courses/api.ts";
import { tidied } from "../item/content.ts";
import { warningsInPool } from "../item/math-pool.ts";
import { editsBank } from "../policy.ts";
import { ItemWithWarnings, NewItem } from "../schema.ts";
import { operation } from "../tables.ts";
import { addItems, addingRefusals, checkMath } from "./add-items.ts";
import { currentItems } from "./look-ups.ts";

/** Adds an item. Its parts get new ids, which are in the answer. */
export const createItem = operation({
  name: "question-bank.createItem",
  summary: "Adds a question to the question bank.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, ...NewItem.shape }),
  output: ItemWithWarnings,
  policy: editsBank,
  refusals: addingRefusals,
  async prepare({ input: { content } }) {
    await checkMath(content);
    return { warnings: await warningsInPool(tidied(content)) };
  },
  async handle(context) {
    const { courseId, ...item } = context.input;
    const ids = await addItems(context, {
      courseId,
      by: changedBy(context.actor),
      items: [item],
      isMathChecked: true,
    });
    const [stored] = (await currentItems(context.tx, courseId, ids)).values();
    const added = present(stored, "it was just added");
    return { ...added, warnings: context.facts.warnings };
  },
});
