/** The highlights, comments and drawings of graders on submitted work. */
import type { ColumnDefinitionBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

const required = (column: ColumnDefinitionBuilder) => column.notNull();

export const annotations: Migration = {
  name: "assignments/0006-annotations",
  up: (schema) => [
    schema
      .createTable("annotations")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("submission_id", "text", required)
      .addColumn("attempt", "integer", required)
      .addColumn("course_id", "text", required)
      .addColumn("sha256", "text", required)
      .addColumn("shape", "text", required)
      .addColumn("comment", "text", required)
      .addColumn("author_id", "text", required)
      .addColumn("created_at", "integer", required),
    schema.createIndex("annotations_by_submission").on("annotations").columns(["submission_id", "id"]),
    schema.createIndex("annotations_by_course").on("annotations").columns(["course_id", "id"]),
  ],
};
