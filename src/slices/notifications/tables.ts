/** The tables of the notifications slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { MailMode, NotificationKind } from "./schema.ts";

/** A notification for one person. It has no text. That is written from its subject when it is shown. */
export interface NotificationsTable {
  id: string;
  person_id: string;
  /** Identifies the event, so that it causes only one notification. Unique per person. */
  event_key: string;
  kind: NotificationKind;
  course_id: string;
  /** What it is about. The kind says which slice owns that. */
  subject_id: string;
  created_at: number;
  read_at: number | null;
  /** When to email it. Null for never, or if an email already contains it. */
  mail_at: number | null;
  /** In which email: one of its own, or the digest. */
  mail_as: "at_once" | "digest" | null;
  /** The email that contains it. */
  mail_id: string | null;
}

/** An email about some notifications, which refer to it. */
export interface NotificationMailsTable {
  id: string;
  person_id: string;
  is_digest: 0 | 1;
  made_at: number;
  /** When the mail server accepted it, or when there was nothing left to say. */
  ended_at: number | null;
}

export interface NotificationPreferencesTable {
  person_id: string;
  kind: NotificationKind;
  mail: MailMode;
}

export interface NotificationSettingsTable {
  person_id: string;
  digest_minute: number;
  quiet_from: number | null;
  quiet_to: number | null;
  version: number;
}

/** A due date with reminders sent. */
export interface RemindersTable {
  /** The id of any kind of work. */
  assignment_id: string;
  due_at: number;
  reminded_at: number;
}

/** A browser that gets push notifications while its session lasts. */
export interface PushSubscriptionsTable {
  id: string;
  person_id: string;
  session_id: string;
  /** The address at the browser's push service, and the browser's keys in base64url. */
  endpoint: string;
  p256dh: string;
  auth: string;
  created_at: number;
}

/** A notification that may be pushed at `due_at`. */
export interface WaitingPushesTable {
  person_id: string;
  notification_id: string;
  due_at: number;
}

/** A push message to all of a person's devices. It's kept for their daily budget. */
export interface NotificationPushesTable {
  id: string;
  person_id: string;
  is_urgent: 0 | 1;
  made_at: number;
}

export interface NotificationsTables {
  notifications: NotificationsTable;
  notification_mails: NotificationMailsTable;
  notification_preferences: NotificationPreferencesTable;
  notification_settings: NotificationSettingsTable;
  reminders: RemindersTable;
  push_subscriptions: PushSubscriptionsTable;
  waiting_pushes: WaitingPushesTable;
  notification_pushes: NotificationPushesTable;
}

/** All tables, with the columns that contain personal data. */
export const notificationsTables: Readonly<Record<keyof NotificationsTables, TableFacts>> = {
  notifications: { personal: ["person_id"], distributedBy: "person_id" },
  notification_mails: { personal: ["person_id"] },
  notification_preferences: { personal: ["person_id"] },
  notification_settings: { personal: ["person_id", "digest_minute", "quiet_from", "quiet_to"] },
  reminders: { personal: [] },
  push_subscriptions: { personal: ["person_id", "session_id", "endpoint", "p256dh", "auth"] },
  waiting_pushes: { personal: ["person_id"] },
  notification_pushes: { personal: ["person_id"], distributedBy: "person_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<NotificationsTables>();
/** Declares a job with these tables. */
export const job = jobFor<NotificationsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<NotificationsTables>();
