import { z } from "zod";
import { assistantOf } from "#kernel/declare/actor.ts";
import { encodeCursor, pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { loadItemUses } from "#slices/activities/api.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { ItemContent } from "../item/content.ts";
import { editsBank } from "../policy.ts";
import { ItemPool } from "../schema.ts";
import { operation } from "../tables.ts";
import { currentItems, poolQuery } from "./look-ups.ts";
import { poolHasAny } from "./pools.ts";
import { listedItemOf } from "./rows.ts";

/** A question with its content can be large. */
const pageMax = 10;
const searchedMax = 200;

/**
 * Unless the instructor has chosen otherwise, an assistant only gets questions that ungraded work asks or a closed quiz has
 * revealed. One that nothing asks yet may be meant for an exam.
 */
export const readQuestions = operation({
  name: "question-bank.readQuestions",
  summary:
    "Returns questions of the bank with their answers, as far as an AI assistant may read them. A page can be empty and still have a next one.",
  kind: "read",
  forAssistants: true,
  input: z.strictObject({ courseId: courseIdField, cursor: pageFields.cursor }),
  output: pageOf(
    z.object({ category: z.array(z.string()), content: ItemContent }).meta({ id: "AssistantQuestion" }),
  ),
  policy: editsBank,
  async handle({ input: { courseId, cursor }, actor, db, slices, now }) {
    const all = poolQuery(db, courseId, ItemPool.parse({})).selectAll();
    const page = await pageById(all, { cursor, limit: searchedMax }, "newest first");
    const uses = await loadItemUses({ database: db, slices, now }, courseId);
    const readable = page.items.map(listedItemOf).filter((item) => {
      if (assistantOf(actor)?.readsExams !== false) return true;
      const own = uses.filter(
        ({ itemIds, pools }) =>
          itemIds.includes(item.itemId) || pools.some((pool) => poolHasAny(pool, [item])),
      );
      return own.length > 0 && own.every(({ state }) => state !== "reserved");
    });
    const ids = readable.slice(0, pageMax).map(({ itemId }) => itemId);
    const items = await currentItems(db, courseId, ids);
    const nextCursor = readable.length > pageMax ? encodeCursor(ids.slice(-1)) : page.nextCursor;
    return { items: ids.flatMap((id) => items.get(id) ?? []), nextCursor };
  },
});
