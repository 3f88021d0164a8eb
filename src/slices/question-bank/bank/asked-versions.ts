/** A closed quiz can open again for one student, so teaching assistants can't edit its questions afterward either. */

import { instructorSettings } from "#slices/activities/api.ts";
import { listedItems } from "./look-ups.ts";

/** The versions of the questions that each piece of graded work names. */
export const askedVersions = instructorSettings(async (asking, courseId, work) => {
  const uses = asking.itemUses.filter((use) => work.some(({ id, graded }) => graded && id === use.id));
  const items = await listedItems(asking.database, courseId, [
    ...new Set(uses.flatMap(({ itemIds }) => itemIds)),
  ]);
  return uses.map(({ id, title, itemIds }) => ({
    id,
    title,
    values: itemIds.map((itemId) => items.get(itemId)?.version),
  }));
});
