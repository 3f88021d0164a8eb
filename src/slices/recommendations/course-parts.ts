import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { RecommendationsTables } from "./tables.ts";

/** Tells staff whether the course has a catalog listing. Until it does, its menu leaves out the catalog tab. */
export const catalogParts = courseParts(async (database, courseId) => {
  const first = await tablesOf<RecommendationsTables>(database)
    .selectFrom("catalog_listings")
    .select("course_id")
    .where("course_id", "=", courseId)
    .limit(1)
    .executeTakeFirst();
  return { catalog: first !== undefined && "staff" };
});
