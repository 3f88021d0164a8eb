import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { editsItem } from "../policy.ts";
import { ItemWithWarnings, itemIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { gradesOfItem } from "./key-users.ts";
import { itemAt } from "./look-ups.ts";
import { prepareSaving, saveItem, savingRefusals } from "./save-item.ts";

/** Saves earlier content as the newest version. Its parts keep their ids, and its key regrades earlier answers, as after an edit. */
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
  async prepare(context) {
    const { input, found, read } = context;
    const { content } = await read((db) => itemAt(db, found.row, input.fromVersion));
    return prepareSaving(context, await read((db) => itemAt(db, found.row)), content);
  },
  changesGrades: ({ found, facts }) => gradesOfItem(found.courseId, facts.forecasts),
  handle: (context) => saveItem(context, (item) => ({ ...item, content: context.facts.content })),
});
