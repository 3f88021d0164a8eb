/** The gradebook's settings that decide what a column is worth and who sees it. Assistants can't change them once it's in use. */
import { instructorSettings, topIdOf } from "#slices/activities/api.ts";
import { everyoneElse } from "#slices/courses/api.ts";
import { categoryIn, loadScheme } from "./scheme.ts";

export const gradebookWeights = instructorSettings(async ({ database }, courseId, work) => {
  const scheme = await loadScheme(database, courseId);
  const { missing, letters, lateDays, lateDaysEach, absences } = scheme;
  const categoryOf = categoryIn(scheme, work);
  // Publishing a make-up, or assigning it to someone, changes what its original is worth to them.
  const replacing = work.flatMap((row) => {
    const { id, replaces, in_total, isVisible, assigned } = row;
    if (!replaces) return [];
    const isFor = (ownerId: string) => assigned.isFor(topIdOf(row), ownerId);
    const exceptions = assigned.ownerIds().filter((ownerId) => isFor(ownerId) !== isFor(everyoneElse));
    return { id, replaces, reach: [in_total, isVisible, isFor(everyoneElse), exceptions.sort()] };
  });
  return work
    .filter(({ graded }) => graded)
    .map((row) => {
      const category = scheme.categories.find(({ categoryId }) => categoryId === categoryOf(row).categoryId);
      const share =
        scheme.method === "weighted" ? [category?.categoryId, category?.weight, category?.rankWeights] : null;
      return {
        id: row.id,
        title: row.title,
        values: [
          row.posted,
          category?.dropLowest ?? 0,
          share,
          missing,
          letters,
          lateDays,
          lateDaysEach,
          absences,
          row.replaces,
          new Set(replacing.filter(({ replaces }) => replaces.activityIds.includes(row.id))),
        ],
      };
    });
});
