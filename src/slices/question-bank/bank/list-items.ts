import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { ItemPool, ListedItem } from "../schema.ts";
import { operation } from "../tables.ts";
import { has, poolQuery } from "./look-ups.ts";
import { listedItemOf } from "./rows.ts";

/** Each word is another pass over the texts. */
const wordsMax = 8;

/** Newest first. It searches the table, because keys must stay out of the search index. */
export const listItems = operation({
  name: "question-bank.listItems",
  summary: "Lists or searches the questions in the question bank.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    ...ItemPool.shape,
    search: z
      .string()
      .max(100)
      .default("")
      .meta({ description: "Words in the title, text, answers or tags." }),
    isArchived: z.boolean().default(false),
    ...pageFields,
  }),
  output: pageOf(ListedItem).extend({ total: z.int() }),
  policy: editsBank,
  async handle({ input, db }) {
    let select = poolQuery(db, input.courseId, input, input.isArchived);
    for (const word of input.search.match(/[^\s\p{Cc}]+/gu)?.slice(0, wordsMax) ?? [])
      select = select.where((each) =>
        each.or([has("search_key", foldText(word)), has("tags", word.toLowerCase())]),
      );
    const { total } = await select.select((each) => each.fn.countAll().as("total")).executeTakeFirstOrThrow();
    const { items, nextCursor } = await pageById(select.selectAll(), input, "newest first");
    return { items: items.map(listedItemOf), nextCursor, total: Number(total) };
  },
});
