/** The tables of the recommendations slice. What each person did stays with the slices that own it. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { CatalogListing, CatalogMode } from "./schema.ts";

/** How many people used an item, and what with. Only for items that at least `peopleMin` people used. */
export interface ItemUseTable {
  /** Empty for the catalog, whose items are course codes. */
  course_id: string;
  item_id: string;
  people: number;
  /** JSON: `ItemUse.neighbors`. */
  neighbors: string;
}

export interface RecommendationsTables {
  item_use: ItemUseTable;
  /** What instructors chose. Without a row, the school's mode decides. */
  catalog_listings: { course_id: string; listing: CatalogListing };
  /** At most one row, `school`. */
  catalog_settings: { id: string; mode: CatalogMode };
}

/** All tables, with the columns that contain personal data. */
export const recommendationsTables: Readonly<Record<keyof RecommendationsTables, TableFacts>> = {
  item_use: { personal: [] },
  catalog_listings: { personal: [] },
  catalog_settings: { personal: [] },
};

export const operation = operationFor<RecommendationsTables>();
export const job = jobFor<RecommendationsTables>();
