/** Everything that belongs to the recommendations slice. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { joinCatalogCourse } from "./catalog/join-catalog-course.ts";
import { listCatalog } from "./catalog/list-catalog.ts";
import { listRecommendedCourses } from "./catalog/list-recommended-courses.ts";
import { getCatalogListing, setCatalogListing } from "./catalog/listing.ts";
import { getCatalogSettings, setCatalogSettings } from "./catalog/settings.ts";
import { countItemUse } from "./count-item-use.ts";
import { rowsAtOnce } from "./item-use.ts";
import { listRecommendations } from "./list-recommendations.ts";
import { migrations } from "./migrations.ts";
import { type RecommendationsTables, recommendationsTables } from "./tables.ts";

/** Nothing is copied: a copy has other students, and must not be open to everyone before its instructors say so. */
const course = courseLifeFor<RecommendationsTables>()({
  async purge({ tx }, courseId) {
    await tx.deleteFrom("catalog_listings").where("course_id", "=", courseId).execute();
    const some = tx
      .selectFrom("item_use")
      .select("item_id")
      .where("course_id", "=", courseId)
      .limit(rowsAtOnce);
    const { numDeletedRows } = await tx
      .deleteFrom("item_use")
      .where("course_id", "=", courseId)
      .where("item_id", "in", some)
      .executeTakeFirstOrThrow();
    return numDeletedRows > 0n;
  },
});

export const recommendationsSlice = {
  name: "recommendations",
  grpcService: "RecommendationsService",
  audience: "none",
  summary: "What to study next in a course, and the catalog of courses.",
  operations: [
    listRecommendations,
    listCatalog,
    listRecommendedCourses,
    joinCatalogCourse,
    getCatalogListing,
    setCatalogListing,
    getCatalogSettings,
    setCatalogSettings,
  ],
  staysOpen: [{ reason: "The catalog, which only describes courses." }],
  migrations,
  withinSections: [{ reason: "The catalog.", only: "all" }],
  tables: recommendationsTables,
  jobs: [countItemUse],
  course,
} as const satisfies Slice;
