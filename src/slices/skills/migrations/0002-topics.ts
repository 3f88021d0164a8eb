/** Skills become the topics of the study guide: they have sections and objectives, and can be merged. */
import type { Migration } from "#engines/store/port.ts";

export const topics: Migration = {
  name: "skills/0002-topics",
  up: (schema) => [
    schema.alterTable("skills").addColumn("merged_into", "text"),
    schema.alterTable("skills").addColumn("outline", "text"),
    schema
      .alterTable("skill_courses")
      .addColumn("guide_version", "integer", (column) => column.notNull().defaultTo(0)),
  ],
};
