import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { pageLimitMax } from "#kernel/declare/paging.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { categoryField, Difficulty, itemIdField, tagsField, tagsMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireItems } from "./look-ups.ts";
import { joinNames, listedItemOf, tidyTags } from "./rows.ts";

/** Changes all of the items or none. Archived items are no longer drawn, but stay in quizzes that name them. */
export const organizeItems = operation({
  name: "question-bank.organizeItems",
  summary: "Moves, tags, archives or restores questions.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    itemIds: z.array(itemIdField).min(1).max(pageLimitMax),
    category: categoryField.optional(),
    addTags: tagsField.default([]),
    removeTags: tagsField.default([]),
    difficulty: Difficulty.optional(),
    isArchived: z.boolean().optional(),
  }),
  output: z.object({ count: z.int() }),
  policy: editsBank,
  async handle({ input, tx, now }) {
    const rows = await requireItems(tx, input.courseId, input.itemIds);
    const removed = tidyTags(input.removeTags);
    for (const row of rows) {
      const item = listedItemOf(row);
      const tags = tidyTags([...item.tags.filter((tag) => !removed.includes(tag)), ...input.addTags]);
      if (tags.length > tagsMax)
        throw invalidField("addTags", `“${item.title}” would have more than ${tagsMax} tags.`);
      await tx
        .updateTable("items")
        .set({
          category: joinNames(input.category ?? item.category),
          tags: joinNames(tags),
          difficulty: input.difficulty ?? item.difficulty,
          archived_at: (input.isArchived ?? item.isArchived) ? (row.archived_at ?? now) : null,
        })
        .where("id", "=", row.id)
        .execute();
    }
    return { count: rows.length };
  },
});
