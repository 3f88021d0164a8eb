/** The gradebook's settings that decide what a column is worth and who sees it. Assistants can't change them once it's in use. */
import { instructorSettings } from "#slices/activities/api.ts";
import { categoryIn, loadScheme } from "./scheme.ts";

export const gradebookWeights = instructorSettings(async ({ database }, courseId, work) => {
  const scheme = await loadScheme(database, courseId);
  const { missing, letters, lateDays, lateDaysEach } = scheme;
  const categoryOf = categoryIn(scheme);
  return work
    .filter(({ graded }) => graded)
    .map((row) => {
      const category = scheme.categories.find(({ categoryId }) => categoryId === categoryOf(row).categoryId);
      const share = scheme.method === "weighted" ? [category?.categoryId, category?.weight] : null;
      return {
        id: row.id,
        title: row.title,
        values: [row.posted, category?.dropLowest ?? 0, share, missing, letters, lateDays, lateDaysEach],
      };
    });
});
