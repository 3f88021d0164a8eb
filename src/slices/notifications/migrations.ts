/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("notifications/0001-initial", [
    {
      createTable: "notifications",
      columns: {
        id: "text not null",
        person_id: "text not null",
        event_key: "text not null",
        kind: "text not null",
        course_id: "text not null",
        subject_id: "text not null",
        created_at: "integer not null",
        read_at: "integer",
        mail_at: "integer",
        mail_as: "text",
        mail_id: "text",
      },
      key: ["id"],
    },
    {
      createIndex: "notifications_by_event",
      on: "notifications",
      columns: ["person_id", "event_key"],
      isUnique: true,
    },
    { createIndex: "notifications_by_person", on: "notifications", columns: ["person_id", "id"] },
    { createIndex: "notifications_unread", on: "notifications", columns: ["person_id", "read_at"] },
    { createIndex: "notifications_by_mail_time", on: "notifications", columns: ["mail_at", "person_id"] },
    { createIndex: "notifications_by_mail", on: "notifications", columns: ["mail_id"] },
    { createIndex: "notifications_by_course", on: "notifications", columns: ["course_id"] },
    { createIndex: "notifications_by_age", on: "notifications", columns: ["created_at"] },
    {
      createTable: "notification_mails",
      columns: {
        id: "text not null",
        person_id: "text not null",
        is_digest: "flag not null",
        made_at: "integer not null",
        ended_at: "integer",
      },
      key: ["id"],
    },
    {
      createIndex: "notification_mails_by_person",
      on: "notification_mails",
      columns: ["person_id", "made_at"],
    },
    { createIndex: "notification_mails_by_age", on: "notification_mails", columns: ["made_at"] },
    {
      createTable: "notification_preferences",
      columns: { person_id: "text not null", kind: "text not null", mail: "text not null" },
      key: ["person_id", "kind"],
    },
    {
      createTable: "notification_settings",
      columns: {
        person_id: "text not null",
        digest_minute: "integer not null",
        quiet_from: "integer",
        quiet_to: "integer",
        version: "integer not null",
      },
      key: ["person_id"],
    },
    {
      createTable: "reminders",
      columns: {
        assignment_id: "text not null",
        due_at: "integer not null",
        reminded_at: "integer not null",
      },
      key: ["assignment_id", "due_at"],
    },
    {
      createTable: "push_subscriptions",
      columns: {
        id: "text not null",
        person_id: "text not null",
        session_id: "text not null",
        endpoint: "text not null",
        p256dh: "text not null",
        auth: "text not null",
        created_at: "integer not null",
      },
      key: ["id"],
    },
    { createIndex: "push_subscriptions_by_person", on: "push_subscriptions", columns: ["person_id"] },
    {
      createTable: "waiting_pushes",
      columns: { person_id: "text not null", notification_id: "text not null", due_at: "integer not null" },
      key: ["person_id", "notification_id"],
    },
    { createIndex: "waiting_pushes_by_time", on: "waiting_pushes", columns: ["due_at"] },
    {
      createTable: "notification_pushes",
      columns: {
        id: "text not null",
        person_id: "text not null",
        is_urgent: "flag not null",
        made_at: "integer not null",
      },
      key: ["id"],
    },
    {
      createIndex: "notification_pushes_by_person",
      on: "notification_pushes",
      columns: ["person_id", "made_at"],
    },
    { createIndex: "notification_pushes_by_age", on: "notification_pushes", columns: ["made_at"] },
  ]),
];
