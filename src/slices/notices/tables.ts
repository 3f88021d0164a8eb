/** The tables of the notices slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { MailMode, NoticeKind } from "./schema.ts";

/** A notification for one person. It has no text. That is written from its subject when it is shown. */
export interface NoticesTable {
  id: string;
  person_id: string;
  /** Identifies the event, so that it causes only one notification. Unique per person. */
  event_key: string;
  kind: NoticeKind;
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
export interface NoticeMailsTable {
  id: string;
  person_id: string;
  is_digest: 0 | 1;
  made_at: number;
  /** When the mail server accepted it, or when there was nothing left to say. */
  ended_at: number | null;
}

export interface NoticePreferencesTable {
  person_id: string;
  kind: NoticeKind;
  mail: MailMode;
}

export interface NoticeSettingsTable {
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
  notice_id: string;
  due_at: number;
}

/** A push message to all of a person's devices. It's kept for their daily budget. */
export interface NoticePushesTable {
  id: string;
  person_id: string;
  is_urgent: 0 | 1;
  made_at: number;
}

export interface NoticesTables {
  notices: NoticesTable;
  notice_mails: NoticeMailsTable;
  notice_preferences: NoticePreferencesTable;
  notice_settings: NoticeSettingsTable;
  reminders: RemindersTable;
  push_subscriptions: PushSubscriptionsTable;
  waiting_pushes: WaitingPushesTable;
  notice_pushes: NoticePushesTable;
}

/** All tables, with the columns that contain personal data. */
export const noticesTables: Readonly<Record<keyof NoticesTables, TableFacts>> = {
  notices: { personal: ["person_id"], distributedBy: "person_id" },
  notice_mails: { personal: ["person_id"] },
  notice_preferences: { personal: ["person_id"] },
  notice_settings: { personal: ["person_id", "digest_minute", "quiet_from", "quiet_to"] },
  reminders: { personal: [] },
  push_subscriptions: { personal: ["person_id", "session_id", "endpoint", "p256dh", "auth"] },
  waiting_pushes: { personal: ["person_id"] },
  notice_pushes: { personal: ["person_id"], distributedBy: "person_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<NoticesTables>();
/** Declares a job with these tables. */
export const job = jobFor<NoticesTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<NoticesTables>();
