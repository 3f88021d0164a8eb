/** The school's language, and each person's own. */
import type { Migration } from "#engines/store/port.ts";

export const languages: Migration = {
  name: "identity/0017-languages",
  // Null is English for the school, and the school's language for a person.
  up: (schema) => ["school", "people"].map((table) => schema.alterTable(table).addColumn("language", "text")),
};
