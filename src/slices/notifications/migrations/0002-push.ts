/** Devices that get push notifications, what waits for them, and what was sent. */
import type { Migration } from "#engines/store/port.ts";

export const push: Migration = {
  name: "notifications/0002-push",
  up: (schema) => [
    schema
      .createTable("push_subscriptions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("session_id", "text", (column) => column.notNull())
      .addColumn("endpoint", "text", (column) => column.notNull())
      .addColumn("p256dh", "text", (column) => column.notNull())
      .addColumn("auth", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull()),
    schema.createIndex("push_subscriptions_by_person").on("push_subscriptions").columns(["person_id"]),
    schema
      .createTable("waiting_pushes")
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("notification_id", "text", (column) => column.notNull())
      .addColumn("due_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("waiting_pushes_key", ["person_id", "notification_id"]),
    schema.createIndex("waiting_pushes_by_time").on("waiting_pushes").columns(["due_at"]),
    schema
      .createTable("notification_pushes")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("is_urgent", "integer", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("notification_pushes_by_person")
      .on("notification_pushes")
      .columns(["person_id", "made_at"]),
    schema.createIndex("notification_pushes_by_age").on("notification_pushes").columns(["made_at"]),
  ],
};
