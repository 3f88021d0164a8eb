/** How a course calculates its totals, and in which category each activity counts. */

import { lookUp } from "#base/look-up.ts";
import type { CategoryOf } from "#contributions/gradebook.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type ActivityRow, activitiesIn, originalIdOf, replacementsIn } from "#slices/activities/api.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { GradingScheme } from "./schema.ts";
import type { GradesTables, GradingSchemesTable } from "./tables.ts";

export const usualScheme: Omit<GradingSchemesTable, "course_id" | keyof Versioned> = {
  method: "points",
  missing: "zero",
  letters: [],
  shows_total: true,
  default_category_id: null,
  late_days: 0,
  late_days_each: null,
  absence_rule: null,
};

export async function loadScheme(database: Database, courseId: string): Promise<GradingScheme> {
  const db = tablesOf<GradesTables>(database);
  const row = await db
    .selectFrom("grading_schemes")
    .selectAll()
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const categories = await db
    .selectFrom("grade_categories")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("position")
    .execute();
  const scheme = row ?? usualScheme;
  const weighted = scheme.method === "weighted" ? categories.filter(({ weight }) => weight > 0) : [];
  return {
    method: scheme.method,
    missing: scheme.missing,
    letters: scheme.letters.map(({ letter, from }) => ({ letter, from: from / 100 })),
    showsTotal: scheme.shows_total,
    categories: categories.map(({ id, title, weight, drop_lowest, rank_weights }) => ({
      categoryId: id,
      title,
      weight: weight / 100,
      dropLowest: drop_lowest,
      ...(rank_weights && { rankWeights: rank_weights }),
    })),
    defaultCategoryId:
      (weighted.find(({ id }) => id === scheme.default_category_id) ?? weighted[0])?.id ?? null,
    lateDays: scheme.late_days,
    lateDaysEach: scheme.late_days_each,
    ...(scheme.absence_rule && { absences: scheme.absence_rule }),
    version: row?.version ?? 1,
  };
}

/**
 * With weights, work without a category counts in the default one. So does work whose category was removed. A make-up
 * counts in its original's. `activities` are those of the course.
 */
export function categoryIn(
  { method, categories, defaultCategoryId }: GradingScheme,
  activities: readonly ActivityRow[],
): CategoryOf {
  const replacements = replacementsIn(activities);
  const byId = new Map(categories.map((category) => [category.categoryId, category]));
  return (activity) => {
    const originalId = originalIdOf(replacements.get(activity.id));
    const original = originalId === undefined ? undefined : activities.find(({ id }) => id === originalId);
    const category = lookUp(byId, (original ?? activity).category_id) ?? lookUp(byId, defaultCategoryId);
    return {
      categoryId: category?.categoryId ?? null,
      isWeightless: method === "weighted" && !category?.weight,
    };
  };
}

/** `categoryIn` for a course as it is now. */
export async function loadCategoryOf(database: Database, courseId: string): Promise<CategoryOf> {
  return categoryIn(await loadScheme(database, courseId), await activitiesIn(database, [courseId]));
}
