/** Imports of questions from files. */
import type { Migration } from "#engines/store/port.ts";

export const imports: Migration = {
  name: "question-bank/0002-imports",
  up: (schema) => [
    schema
      .createTable("item_imports")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("ignored_columns", "text", (column) => column.notNull())
      .addColumn("format", "text")
      .addColumn("total", "integer", (column) => column.notNull())
      .addColumn("exact", "integer", (column) => column.notNull())
      .addColumn("degraded", "integer", (column) => column.notNull())
      .addColumn("refused", "integer", (column) => column.notNull())
      .addColumn("duplicates", "integer", (column) => column.notNull())
      .addColumn("adds_duplicates", "integer", (column) => column.notNull())
      .addColumn("category", "text", (column) => column.notNull())
      .addColumn("applied_to", "integer", (column) => column.notNull())
      .addColumn("added", "integer", (column) => column.notNull())
      .addColumn("skipped", "integer", (column) => column.notNull())
      .addColumn("made_by", "text", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("applied_by", "text")
      .addColumn("ended_at", "integer"),
    schema.createIndex("item_imports_by_course").on("item_imports").columns(["course_id", "id"]),
    schema
      .createTable("item_import_lines")
      .addColumn("import_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("outcome", "text", (column) => column.notNull())
      .addColumn("place", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("notes", "text", (column) => column.notNull())
      .addColumn("is_duplicate", "integer", (column) => column.notNull())
      .addColumn("skipped", "text")
      .addColumn("item_id", "text")
      .addColumn("item", "text")
      .addPrimaryKeyConstraint("item_import_lines_key", ["import_id", "position"]),
  ],
};
