/** Lets instructors see and choose how their course appears in the catalog. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { courseIdField, managesCourse } from "#slices/courses/api.ts";
import { CatalogListing, CatalogMode } from "../schema.ts";
import { operation, type RecommendationsTables } from "../tables.ts";
import { catalogMode, defaultListing, listedCourses } from "./catalog.ts";

const CourseListing = z
  .object({
    listing: CatalogListing,
    mode: CatalogMode,
    isShown: z.boolean().meta({
      description:
        "Whether it's in the catalog now. Drafts, archived courses and those of past terms never are.",
    }),
  })
  .meta({ id: "CourseListing" });

export const getCatalogListing = operation({
  name: "recommendations.getCatalogListing",
  summary: "Returns whether a course is in the catalog, and whether students can join it from there.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: CourseListing,
  policy: managesCourse,
  handle: ({ input, db, now }) => listingOf(db, input.courseId, exactTime(now)),
});

export const setCatalogListing = operation({
  name: "recommendations.setCatalogListing",
  summary:
    "Lists a course in the catalog, opens it to everyone at the school, or hides it. No one is removed.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, listing: CatalogListing }),
  output: CourseListing,
  policy: managesCourse,
  async handle({ input: { courseId, listing }, tx, now }) {
    await tx
      .insertInto("catalog_listings")
      .values({ course_id: courseId, listing })
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet({ listing }))
      .execute();
    return listingOf(tx, courseId, now);
  },
});

async function listingOf(db: Kysely<RecommendationsTables>, courseId: string, now: number) {
  const mode = await catalogMode(db);
  const row = await db
    .selectFrom("catalog_listings")
    .select("listing")
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const isShown = (await listedCourses(db, now, courseId)).length > 0;
  return { listing: row?.listing ?? defaultListing(mode), mode, isShown };
}
