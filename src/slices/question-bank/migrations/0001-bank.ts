/** Items, their versions and their images. */
import { sql } from "kysely";
import type { Migration } from "#engines/store/port.ts";

export const bank: Migration = {
  name: "question-bank/0001-bank",
  up: (schema) => [
    schema
      .createTable("items")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("type", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("excerpt", "text", (column) => column.notNull())
      .addColumn("category", "text", (column) => column.notNull())
      .addColumn("tags", "text", (column) => column.notNull())
      .addColumn("difficulty", "text", (column) => column.notNull())
      .addColumn("hundredths", "integer", (column) => column.notNull())
      .addColumn("fingerprint", "text", (column) => column.notNull())
      .addColumn("archived_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull())
      .addColumn("search_key", "text", (column) => column.notNull()),
    schema.createIndex("items_by_course").on("items").columns(["course_id", "id"]),
    // Only the start of the category, because PostgreSQL limits the size of a key.
    schema.createIndex("items_by_category").on("items").expression(sql`course_id, substr(category, 1, 200)`),
    schema.createIndex("items_by_fingerprint").on("items").columns(["course_id", "fingerprint"]),
    schema
      .createTable("item_versions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("item_id", "text", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("created_by", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("content", "text", (column) => column.notNull()),
    schema.createIndex("item_versions_by_item").on("item_versions").columns(["item_id", "version"]),
    schema.createIndex("item_versions_by_course").on("item_versions").columns(["course_id"]),
    schema
      .createTable("item_images")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("image_id", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("expires_at", "integer")
      .addPrimaryKeyConstraint("item_images_key", ["course_id", "image_id"]),
    schema.createIndex("item_images_by_expiry").on("item_images").columns(["expires_at"]),
  ],
};
