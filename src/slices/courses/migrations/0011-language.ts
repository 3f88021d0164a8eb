/** The language of a course's content. */
import type { Migration } from "#engines/store/port.ts";

export const language: Migration = {
  name: "courses/0011-language",
  // Null for English.
  up: (schema) => [schema.alterTable("courses").addColumn("language", "text")],
};
