/** Webhooks and their messages. */
import type { Migration } from "#engines/store/port.ts";

export const webhooks: Migration = {
  name: "webhooks/0001-webhooks",
  up: (schema) => [
    schema
      .createTable("webhooks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("url", "text", (column) => column.notNull())
      .addColumn("event_types", "text", (column) => column.notNull())
      .addColumn("access_token_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("secret_id", "text", (column) => column.notNull())
      .addColumn("previous_secret_id", "text")
      .addColumn("secret_created_at", "integer", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("paused_because", "text")
      .addColumn("failing_since_at", "integer"),
    schema
      .createTable("webhook_messages")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("webhook_id", "text", (column) => column.notNull())
      .addColumn("type", "text", (column) => column.notNull())
      .addColumn("data", "text", (column) => column.notNull())
      .addColumn("course_id", "text")
      .addColumn("person_id", "text")
      .addColumn("occurred_at", "integer", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("attempts", "integer", (column) => column.notNull())
      .addColumn("job_id", "text")
      .addColumn("attempted_at", "integer")
      .addColumn("next_attempt_at", "integer")
      .addColumn("problem", "text"),
    schema.createIndex("webhook_messages_by_webhook").on("webhook_messages").columns(["webhook_id", "id"]),
    schema
      .createIndex("webhook_messages_by_state")
      .on("webhook_messages")
      .columns(["webhook_id", "state", "id"]),
    schema.createIndex("webhook_messages_by_time").on("webhook_messages").columns(["occurred_at"]),
    schema.createIndex("webhook_messages_by_course").on("webhook_messages").columns(["course_id"]),
    schema.createIndex("webhook_messages_by_person").on("webhook_messages").columns(["person_id"]),
  ],
};
