/** Images in instructions, announcements and descriptions. */
import type { Migration } from "#engines/store/port.ts";

export const images: Migration = {
  name: "courses/0010-images",
  up: (schema) => [
    schema
      .createTable("course_images")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull()),
    schema.createIndex("course_images_by_course").on("course_images").columns(["course_id"]),
  ],
};
