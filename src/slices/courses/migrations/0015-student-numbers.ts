/** The school's own student ID in a line of a roster. */
import type { Migration } from "#engines/store/port.ts";

export const studentNumbers: Migration = {
  name: "courses/0015-student-numbers",
  up: (schema) => [schema.alterTable("roster_import_rows").addColumn("student_number", "text")],
};
