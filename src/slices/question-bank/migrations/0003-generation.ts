/** Generated questions, which wait outside of the bank. */
import type { Migration } from "#engines/store/port.ts";

export const generation: Migration = {
  name: "question-bank/0003-generation",
  up: (schema) => [
    schema
      .createTable("item_generations")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("material_ids", "text", (column) => column.notNull())
      .addColumn("topic", "text", (column) => column.notNull())
      .addColumn("uses_model", "integer", (column) => column.notNull())
      .addColumn("wanted", "integer", (column) => column.notNull())
      .addColumn("dropped", "text", (column) => column.notNull())
      .addColumn("no_model_reason", "text")
      .addColumn("job_id", "text")
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("item_generations_by_course").on("item_generations").columns(["course_id", "id"]),
    schema
      .createTable("item_drafts")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("generation_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("model", "text")
      .addColumn("item_id", "text")
      .addColumn("asked", "text", (column) => column.notNull())
      .addColumn("item", "text", (column) => column.notNull())
      .addColumn("source", "text", (column) => column.notNull()),
    schema.createIndex("item_drafts_by_course").on("item_drafts").columns(["course_id", "id"]),
    schema.createIndex("item_drafts_by_generation").on("item_drafts").columns(["generation_id", "state"]),
  ],
};
