/** The tables of the recommendations slice. What each person did stays with the slices that own it. */

import { z } from "zod";
import { integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { CatalogListing, CatalogMode } from "./schema.ts";

/** Nothing is copied with a course: a copy has other students, and must not be open to everyone before its instructors say so. */
export const recommendationsTables = declareTables({
  /** How many people used an item, and what with. Only for items that at least `peopleMin` people used. */
  item_use: table({
    columns: {
      /** Empty for the catalog, whose items are course codes. */
      course_id: text,
      item_id: text,
      people: integer,
      /** See `ItemUse.neighbors`. */
      neighbors: json(z.array(z.tuple([z.string(), z.number()]).readonly()).readonly()),
    },
    key: ["course_id", "item_id"],
    personal: [],
  }),

  /** What instructors chose. Without a row, the school's mode decides. */
  catalog_listings: table({
    columns: { course_id: text, listing: text.as<CatalogListing>() },
    key: ["course_id"],
    personal: [],
  }),

  /** At most one row, `school`. */
  catalog_settings: table({
    columns: { id: text, mode: text.as<CatalogMode>() },
    key: ["id"],
    personal: [],
  }),
});

export type RecommendationsTables = RowsOf<typeof recommendationsTables>;

export const operation = operationFor<RecommendationsTables>();
export const job = jobFor<RecommendationsTables>();
