/** Decks with their slides, images and exported files. */
import type { Migration } from "#engines/store/port.ts";

export const decks: Migration = {
  name: "slides/0001-decks",
  up: (schema) => [
    schema
      .createTable("slide_decks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("theme", "text", (column) => column.notNull())
      .addColumn("prompt", "text", (column) => column.notNull())
      .addColumn("material_ids", "text", (column) => column.notNull())
      .addColumn("outline", "text")
      .addColumn("repairs", "text", (column) => column.notNull())
      .addColumn("job_id", "text")
      .addColumn("removed_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("slide_decks_by_course").on("slide_decks").columns(["course_id", "id"]),
    schema
      .createTable("slides")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("deck_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("entry", "text", (column) => column.notNull())
      .addColumn("content", "text")
      .addColumn("previous", "text")
      .addColumn("repairs", "text", (column) => column.notNull())
      .addColumn("locked", "integer", (column) => column.notNull())
      .addColumn("wish", "text")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("deck_slides_by_course").on("slides").columns(["course_id", "id"]),
    schema.createIndex("deck_slides_by_deck").on("slides").columns(["deck_id", "position"]),
    schema
      .createTable("slide_images")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("deck_id", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("width", "integer", (column) => column.notNull())
      .addColumn("height", "integer", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull()),
    schema.createIndex("deck_images_by_course").on("slide_images").columns(["course_id", "id"]),
    schema.createIndex("deck_images_by_deck").on("slide_images").columns(["deck_id", "id"]),
    schema
      .createTable("slide_exports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("deck_id", "text", (column) => column.notNull())
      .addColumn("job_id", "text", (column) => column.notNull())
      .addColumn("file", "text")
      .addColumn("warnings", "text", (column) => column.notNull()),
    schema.createIndex("deck_exports_by_deck").on("slide_exports").columns(["deck_id", "id"]),
  ],
};
