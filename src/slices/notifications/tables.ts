/** The tables of the notifications slice. */

import { flag, integer, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { MailMode, NotificationKind } from "./schema.ts";

export const notificationsTables = declareTables({
  /** A notification for one person. It has no text. That is written from its subject when it is shown. */
  notifications: table({
    columns: {
      id: text,
      person_id: text,
      /** Identifies the event, so that it causes only one notification. Unique per person. */
      event_key: text,
      kind: text.as<NotificationKind>(),
      course_id: text,
      /** What it is about. The kind says which slice owns that. */
      subject_id: text,
      created_at: integer,
      read_at: integer.orNull,
      /** When to email it. Null for never, or if an email already contains it. */
      mail_at: integer.orNull,
      /** In which email: one of its own, or the digest. */
      mail_as: text.as<"at_once" | "digest">().orNull,
      /** The email that contains it. */
      mail_id: text.orNull,
    },
    key: ["id"],
    unique: { notifications_by_event: ["person_id", "event_key"] },
    indexes: {
      notifications_by_person: ["person_id", "id"],
      notifications_unread: ["person_id", "read_at"],
      notifications_by_mail_time: ["mail_at", "person_id"],
      notifications_by_mail: ["mail_id"],
      notifications_by_course: ["course_id"],
      notifications_by_age: ["created_at"],
    },
    distributedBy: "person_id",
    personal: ["person_id"],
    person: { theirs: ["person_id"], isPartlyPrivate: true, shown: { by: "notifications" }, inView: true },
  }),

  /** An email about some notifications, which refer to it. */
  notification_mails: table({
    columns: {
      id: text,
      person_id: text,
      is_digest: flag,
      made_at: integer,
      /** When the mail server accepted it, or when there was nothing left to say. */
      ended_at: integer.orNull,
    },
    key: ["id"],
    indexes: {
      notification_mails_by_person: ["person_id", "made_at"],
      notification_mails_by_age: ["made_at"],
    },
    personal: ["person_id"],
    person: { theirs: ["person_id"], isPartlyPrivate: true, shown: "Notification emails", inView: false },
  }),

  notification_preferences: table({
    columns: { person_id: text, kind: text.as<NotificationKind>(), mail: text.as<MailMode>() },
    key: ["person_id", "kind"],
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      shown: "Notifications sent by email",
      whenMerged: "ended",
      inView: false,
    },
  }),

  notification_settings: table({
    columns: {
      person_id: text,
      digest_minute: integer,
      quiet_from: integer.orNull,
      quiet_to: integer.orNull,
      version: integer,
    },
    key: ["person_id"],
    personal: ["person_id", "digest_minute", "quiet_from", "quiet_to"],
    person: {
      theirs: ["person_id"],
      shown: "Times for notification emails",
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** A due date with reminders sent. */
  reminders: table({
    columns: {
      /** The id of any kind of work. */
      assignment_id: text,
      due_at: integer,
      reminded_at: integer,
    },
    key: ["assignment_id", "due_at"],
    personal: [],
  }),

  /** A browser that gets push notifications while its session lasts. */
  push_subscriptions: table({
    columns: {
      id: text,
      person_id: text,
      session_id: text,
      /** The address at the browser's push service, and the browser's keys in base64url. */
      endpoint: text,
      p256dh: text,
      auth: text,
      created_at: integer,
    },
    key: ["id"],
    indexes: { push_subscriptions_by_person: ["person_id"] },
    personal: ["person_id", "session_id", "endpoint", "p256dh", "auth"],
    person: {
      theirs: ["person_id"],
      shown: "Devices with push notifications",
      leaveOut: ["session_id", "endpoint", "p256dh", "auth"],
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** A notification that may be pushed at `due_at`. */
  waiting_pushes: table({
    columns: { person_id: text, notification_id: text, due_at: integer },
    key: ["person_id", "notification_id"],
    indexes: { waiting_pushes_by_time: ["due_at"] },
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: { never: "only says that a notification is about to be pushed" },
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** A push message to all of a person's devices. It's kept for their daily budget. */
  notification_pushes: table({
    columns: { id: text, person_id: text, is_urgent: flag, made_at: integer },
    key: ["id"],
    indexes: {
      notification_pushes_by_person: ["person_id", "made_at"],
      notification_pushes_by_age: ["made_at"],
    },
    distributedBy: "person_id",
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Push notifications",
      whenMerged: "ended",
      inView: false,
    },
  }),
});

export type NotificationsTables = RowsOf<typeof notificationsTables>;
export type NotificationsTable = NotificationsTables["notifications"];
export type NotificationSettingsTable = NotificationsTables["notification_settings"];
export type PushSubscriptionsTable = NotificationsTables["push_subscriptions"];

/** Declares an operation with these tables. */
export const operation = operationFor<NotificationsTables>();
/** Declares a job with these tables. */
export const job = jobFor<NotificationsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<NotificationsTables>();
