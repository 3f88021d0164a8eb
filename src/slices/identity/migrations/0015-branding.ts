/** The school's color and logo. */
import type { Migration } from "#engines/store/port.ts";

export const branding: Migration = {
  name: "identity/0015-branding",
  // Null for Lyceum's own.
  up: (schema) => ["color", "logo"].map((column) => schema.alterTable("school").addColumn(column, "text")),
};
