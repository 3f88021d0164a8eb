/** Everything that belongs to the recommendations slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { joinCatalogCourse } from "./catalog/join-catalog-course.ts";
import { listCatalog } from "./catalog/list-catalog.ts";
import { listRecommendedCourses } from "./catalog/list-recommended-courses.ts";
import { getCatalogListing, setCatalogListing } from "./catalog/listing.ts";
import { getCatalogSettings, setCatalogSettings } from "./catalog/settings.ts";
import { countItemUse } from "./count-item-use.ts";
import { catalogParts } from "./course-parts.ts";
import { listRecommendations } from "./list-recommendations.ts";
import { migrations } from "./migrations.ts";
import { recommendationsTables } from "./tables.ts";

export const recommendationsSlice = {
  name: "recommendations",
  grpcService: "RecommendationsService",
  uses: ["identity", "courses", "activities", "search", "skills", "practice"],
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
  withinSections: [{ reason: "The catalog." }],
  tables: recommendationsTables,
  jobs: [countItemUse],
  contributes: [catalogParts],
} as const satisfies Slice;
