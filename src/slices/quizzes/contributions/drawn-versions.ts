/** Teaching assistants can't edit what a closed quiz has drawn. The rest of its pools is theirs to work on again. */

import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { instructorSettings } from "#slices/activities/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import type { QuizzesTables } from "../tables.ts";

/** The current versions of the questions that students got. While a quiz is open, the bank guards its whole pools. */
export const drawnVersions = instructorSettings(({ database, itemUses }, courseId, work) =>
  gather(itemUses, async ({ id, title, pools, pendingSince }) => {
    const isGraded = work.some((each) => each.id === id && each.graded);
    if (!isGraded || pools.length === 0 || pendingSince !== null) return [];
    const drawn = await tablesOf<QuizzesTables>(database)
      .selectFrom("quiz_answers")
      .select("item_id")
      .distinct()
      .where("quiz_id", "=", id)
      .orderBy("item_id")
      .execute();
    const itemIds = drawn.map((row) => row.item_id);
    const items = await listedItems(database, courseId, itemIds);
    return [{ id, title, values: itemIds.map((itemId) => items.get(itemId)?.version) }];
  }),
);
