/** What students use together, and which courses are in the catalog. */
import type { Migration } from "#engines/store/port.ts";

export const recommendations: Migration = {
  name: "recommendations/0001-recommendations",
  up: (schema) => [
    schema
      .createTable("item_use")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("item_id", "text", (column) => column.notNull())
      .addColumn("people", "integer", (column) => column.notNull())
      .addColumn("neighbors", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("item_use_pk", ["course_id", "item_id"]),
    schema
      .createTable("catalog_listings")
      .addColumn("course_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("listing", "text", (column) => column.notNull()),
    schema
      .createTable("catalog_settings")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("mode", "text", (column) => column.notNull()),
  ],
};
