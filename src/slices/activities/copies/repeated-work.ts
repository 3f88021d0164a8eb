import { dependentItems } from "#contributions/portable.ts";
import { originalIdOf } from "../activity/replacements.ts";
import { activitiesIn } from "../activity/rows.ts";
import { isDuplicate } from "../standing/over.ts";

/** The work that a make-up or duplicate repeats. It depends on the repeat, because its solution would open without it. */
export const repeatedWork = dependentItems(async (database, { courseId, id }) => {
  const all = await activitiesIn(database, [courseId]);
  const repeat = all.find((row) => row.id === id);
  if (repeat === undefined) return [];
  return all.filter(
    (row) =>
      row.id === originalIdOf(repeat.replaces ?? undefined) ||
      (repeat.first_id !== null && isDuplicate(row, repeat) && (row.first_id === null || row.id < id)),
  );
});
