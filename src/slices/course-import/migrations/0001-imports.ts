/** Imports of courses, and what they have added. */
import type { Migration } from "#engines/store/port.ts";

export const imports: Migration = {
  name: "course-import/0001-imports",
  up: (schema) => [
    schema
      .createTable("course_imports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("ignored_columns", "text", (column) => column.notNull())
      .addColumn("format", "text")
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("total", "integer", (column) => column.notNull())
      .addColumn("exact", "integer", (column) => column.notNull())
      .addColumn("degraded", "integer", (column) => column.notNull())
      .addColumn("refused", "integer", (column) => column.notNull())
      .addColumn("present", "integer", (column) => column.notNull())
      .addColumn("kinds", "text", (column) => column.notNull())
      .addColumn("history", "integer", (column) => column.notNull())
      .addColumn("as_drafts", "integer", (column) => column.notNull())
      .addColumn("without_dates", "integer", (column) => column.notNull())
      .addColumn("applied_to", "integer", (column) => column.notNull())
      .addColumn("added", "integer", (column) => column.notNull())
      .addColumn("skipped", "integer", (column) => column.notNull())
      .addColumn("undo_state", "text")
      .addColumn("undone_by", "text")
      .addColumn("kept", "integer", (column) => column.notNull())
      .addColumn("made_by", "text", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("applied_by", "text")
      .addColumn("ended_at", "integer"),
    schema.createIndex("course_imports_by_course").on("course_imports").columns(["course_id", "id"]),
    schema
      .createTable("course_import_lines")
      .addColumn("import_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("outcome", "text", (column) => column.notNull())
      .addColumn("status", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("place", "text", (column) => column.notNull())
      .addColumn("notes", "text", (column) => column.notNull())
      .addColumn("item_id", "text", (column) => column.notNull())
      .addColumn("plan", "text")
      .addColumn("skipped", "text")
      .addPrimaryKeyConstraint("course_import_lines_key", ["import_id", "position"]),
    schema
      .createTable("imported_items")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("item_id", "text", (column) => column.notNull())
      .addColumn("fingerprint", "text", (column) => column.notNull()),
    schema.createIndex("imported_items_by_course").on("imported_items").columns(["course_id", "id"]),
  ],
};
