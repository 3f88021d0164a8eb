/** External ids, and imports of OneRoster files. */
import type { Migration } from "#engines/store/port.ts";

export const rosters: Migration = {
  name: "rosters/0001-rosters",
  up: (schema) => [
    schema
      .createTable("external_ids")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("external_id", "text", (column) => column.notNull())
      .addColumn("record_id", "text")
      .addColumn("person_id", "text")
      .addColumn("course_id", "text")
      .addColumn("synced", "text"),
    schema.createIndex("external_ids_unique").unique().on("external_ids").columns(["kind", "external_id"]),
    schema.createIndex("external_ids_by_record").on("external_ids").columns(["record_id"]),
    schema.createIndex("external_ids_by_person").on("external_ids").columns(["person_id"]),
    schema.createIndex("external_ids_by_course").on("external_ids").columns(["course_id"]),
    schema
      .createTable("roster_syncs")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("ignored_columns", "text", (column) => column.notNull())
      .addColumn("skipped", "integer", (column) => column.notNull())
      .addColumn("made_by", "text", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("applied_by", "text")
      .addColumn("ended_at", "integer")
      .addColumn("rows_read", "integer", (column) => column.notNull())
      .addColumn("rows_applied", "integer", (column) => column.notNull())
      .addColumn("adds", "integer", (column) => column.notNull())
      .addColumn("changes", "integer", (column) => column.notNull())
      .addColumn("kept", "integer", (column) => column.notNull())
      .addColumn("removals", "integer", (column) => column.notNull())
      .addColumn("invalid", "integer", (column) => column.notNull())
      .addColumn("unchanged", "integer", (column) => column.notNull())
      .addColumn("people_removed", "integer", (column) => column.notNull())
      .addColumn("people_before", "integer", (column) => column.notNull())
      .addColumn("enrollments_before", "integer", (column) => column.notNull())
      .addColumn("by_mail", "integer", (column) => column.notNull()),
    schema
      .createTable("roster_sync_lines")
      .addColumn("import_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("skipped", "text")
      .addColumn("outcome", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("line", "integer")
      .addColumn("external_id", "text", (column) => column.notNull())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("email", "text", (column) => column.notNull())
      .addColumn("person_id", "text")
      .addColumn("reason", "text")
      .addColumn("plan", "text")
      .addPrimaryKeyConstraint("roster_sync_lines_key", ["import_id", "position"]),
    schema
      .createIndex("roster_sync_lines_by_outcome")
      .on("roster_sync_lines")
      .columns(["import_id", "outcome", "position"]),
    schema.createIndex("roster_sync_lines_by_person").on("roster_sync_lines").columns(["person_id"]),
  ],
};
