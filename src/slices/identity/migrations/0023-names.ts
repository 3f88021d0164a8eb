/** The name to sort by, and the school's own student ID. */
import type { Migration } from "#engines/store/port.ts";

export const names: Migration = {
  name: "identity/0023-names",
  up: (schema) => [
    schema.alterTable("people").addColumn("sort_name", "text"),
    schema.alterTable("people").addColumn("student_number", "text"),
    schema.alterTable("people_import_rows").addColumn("student_number", "text"),
  ],
};
