/** Notifications, people's settings for them, and their emails. */
import type { Migration } from "#engines/store/port.ts";

export const notifications: Migration = {
  name: "notifications/0001-notifications",
  up: (schema) => [
    schema
      .createTable("notifications")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("event_key", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("subject_id", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("read_at", "integer")
      .addColumn("mail_at", "integer")
      .addColumn("mail_as", "text")
      .addColumn("mail_id", "text"),
    schema
      .createIndex("notifications_by_event")
      .unique()
      .on("notifications")
      .columns(["person_id", "event_key"]),
    schema.createIndex("notifications_by_person").on("notifications").columns(["person_id", "id"]),
    schema.createIndex("notifications_unread").on("notifications").columns(["person_id", "read_at"]),
    schema.createIndex("notifications_by_mail_time").on("notifications").columns(["mail_at", "person_id"]),
    schema.createIndex("notifications_by_mail").on("notifications").columns(["mail_id"]),
    schema.createIndex("notifications_by_course").on("notifications").columns(["course_id"]),
    schema.createIndex("notifications_by_age").on("notifications").columns(["created_at"]),
    schema
      .createTable("notification_mails")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("is_digest", "integer", (column) => column.notNull())
      .addColumn("made_at", "integer", (column) => column.notNull())
      .addColumn("ended_at", "integer"),
    schema
      .createIndex("notification_mails_by_person")
      .on("notification_mails")
      .columns(["person_id", "made_at"]),
    schema.createIndex("notification_mails_by_age").on("notification_mails").columns(["made_at"]),
    schema
      .createTable("notification_preferences")
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("mail", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("notification_preferences_key", ["person_id", "kind"]),
    schema
      .createTable("notification_settings")
      .addColumn("person_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("digest_minute", "integer", (column) => column.notNull())
      .addColumn("quiet_from", "integer")
      .addColumn("quiet_to", "integer")
      .addColumn("version", "integer", (column) => column.notNull()),
    schema
      .createTable("reminders")
      .addColumn("assignment_id", "text", (column) => column.notNull())
      .addColumn("due_at", "integer", (column) => column.notNull())
      .addColumn("reminded_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("reminders_key", ["assignment_id", "due_at"]),
  ],
};
