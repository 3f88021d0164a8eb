/** The models that Lyceum runs itself, and their downloads. */
import type { Migration } from "#engines/store/port.ts";

export const files: Migration = {
  name: "language-models/0003-files",
  up: (schema) => [
    schema
      .createTable("language_model_files")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("label", "text", (column) => column.notNull())
      .addColumn("repository", "text", (column) => column.notNull())
      .addColumn("path", "text", (column) => column.notNull())
      .addColumn("revision", "text", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("is_ready", "integer", (column) => column.notNull())
      .addColumn("is_used", "integer", (column) => column.notNull())
      .addColumn("is_next", "integer", (column) => column.notNull())
      .addColumn("requested_at", "integer", (column) => column.notNull()),
    schema
      .createTable("language_model_downloads")
      .addColumn("file_id", "text", (column) => column.notNull())
      .addColumn("machine_id", "text", (column) => column.notNull())
      .addColumn("machine", "text", (column) => column.notNull())
      .addColumn("bytes_done", "integer", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("reported_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("language_model_downloads_key", ["file_id", "machine_id"]),
  ],
};
