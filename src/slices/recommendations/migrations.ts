/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("recommendations/0001-initial", [
    {
      createTable: "item_use",
      columns: {
        course_id: "text not null",
        item_id: "text not null",
        people: "integer not null",
        neighbors: "json not null",
      },
      key: ["course_id", "item_id"],
    },
    {
      createTable: "catalog_listings",
      columns: { course_id: "text not null", listing: "text not null" },
      key: ["course_id"],
    },
    { createTable: "catalog_settings", columns: { id: "text not null", mode: "text not null" }, key: ["id"] },
  ]),
];
