/** How much each person may store. */
import type { Migration } from "#engines/store/port.ts";

export const storageLimits: Migration = {
  name: "identity/0014-storage-limits",
  // Null for the default.
  up: (schema) =>
    ["question_bytes_max", "tutor_bytes_max", "attempt_bytes_max"].map((column) =>
      schema.alterTable("school").addColumn(column, "integer"),
    ),
};
