/** Servers, rules, consent, usage, and the record of what was sent. */
import type { Migration } from "#engines/store/port.ts";

export const models: Migration = {
  name: "language-models/0001-models",
  up: (schema) => [
    schema
      .createTable("language_model_servers")
      .addColumn("kind", "text", (column) => column.notNull().primaryKey())
      .addColumn("url", "text", (column) => column.notNull())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("sealed_key", "text")
      .addColumn("is_hosted", "integer", (column) => column.notNull())
      .addColumn("sees_images", "integer", (column) => column.notNull())
      .addColumn("wait_seconds", "integer", (column) => column.notNull())
      .addColumn("input_price", "real", (column) => column.notNull())
      .addColumn("output_price", "real", (column) => column.notNull()),
    schema
      .createTable("language_model_rules")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("rules", "text", (column) => column.notNull()),
    schema
      .createTable("language_model_consents")
      .addColumn("person_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("consent", "text", (column) => column.notNull()),
    schema
      .createTable("language_model_usage")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("month", "text", (column) => column.notNull())
      .addColumn("person_id", "text")
      .addColumn("course_id", "text")
      .addColumn("answers", "integer", (column) => column.notNull())
      .addColumn("cost", "integer", (column) => column.notNull())
      .addColumn("day", "text", (column) => column.notNull())
      .addColumn("day_answers", "integer", (column) => column.notNull()),
    schema.createIndex("language_model_usage_by_person").on("language_model_usage").column("person_id"),
    schema.createIndex("language_model_usage_by_course").on("language_model_usage").column("course_id"),
    schema.createIndex("language_model_usage_by_month").on("language_model_usage").column("month"),
    schema
      .createTable("language_model_requests")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("host", "text", (column) => column.notNull())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("purpose", "text", (column) => column.notNull())
      .addColumn("prompt", "text", (column) => column.notNull())
      .addColumn("characters", "integer", (column) => column.notNull())
      .addColumn("removed", "integer", (column) => column.notNull())
      .addColumn("text", "text")
      .addColumn("sent_at", "integer", (column) => column.notNull()),
    schema.createIndex("language_model_requests_by_person").on("language_model_requests").column("person_id"),
    schema.createIndex("language_model_requests_by_course").on("language_model_requests").column("course_id"),
    schema.createIndex("language_model_requests_by_time").on("language_model_requests").column("sent_at"),
  ],
};
