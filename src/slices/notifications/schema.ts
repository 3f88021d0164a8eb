/** The API's types for notifications, and all limits. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { declaredKinds } from "#kernel/contributions/declared-kinds.ts";
import { CourseName, idField } from "#slices/courses/api.ts";
import { kindNames } from "./kinds.ts";

/** How long notifications are kept, read or unread. */
export const notificationRetentionMs = 180 * dayMs;
/** Notifications that one call marks as read. */
export const markMax = 100;
/** Subjects that one call marks as read. A page shows one, a list a screenful. */
export const subjectsMax = 100;
/** Immediate emails per person and day. The rest wait for the digest. */
export const mailsPerDayMax = 6;
/** Push notifications and immediate emails together, per person and day. */
export const alertsPerDayMax = 20;
/** How many of those can be about minor things, such as chat. */
export const minorPushesPerDayMax = 10;
/** Devices with push notifications, per person. With one more, the oldest stops. */
export const devicesMax = 10;
/** Notifications listed in one email. It says how many more there are. */
export const notificationsPerMailMax = 30;
const minutesPerDay = 24 * 60;

export const notificationIdField = idField("the notification");

export const NotificationKind = declaredKinds(kindNames).meta({
  id: "NotificationKind",
  description: "What happened. This also determines who is notified.",
});
export type NotificationKind = z.output<typeof NotificationKind>;

const mailModes = ["at_once", "digest", "off"] as const;
export const MailMode = z
  .enum(mailModes)
  .meta({ id: "MailMode", description: "When to send an email: soon, in the daily digest, or never." });
export type MailMode = z.output<typeof MailMode>;

export const Notification = z
  .object({
    notificationId: z.string(),
    kind: NotificationKind,
    course: CourseName,
    title: z.string().nullable().meta({
      description: "The current name of the thing it's about. Null if you can no longer see it.",
    }),
    due: z.object({ at: z.int(), timeZone: z.string() }).meta({ id: "NoticeDue" }).nullable().meta({
      description:
        "Your due date for it, and the course's time zone. Null if it has no due date, or you can't see it.",
    }),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    readAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if unread." }),
    subjectKind: subjectKindField,
    subjectId: z.string(),
    path: pathField
      .nullable()
      .meta({ description: "The path of its page in the web app. Null if you can no longer see it." }),
  })
  .meta({ id: "Notification" });
export type Notification = z.output<typeof Notification>;

export const minuteOfDayField = z
  .int()
  .min(0)
  .max(minutesPerDay - 1);

export const NotificationPreference = z
  .object({ kind: NotificationKind, mail: MailMode })
  .meta({ id: "NotificationPreference" });

export const NotificationPreferences = z
  .object({
    kinds: z
      .array(NotificationPreference)
      .meta({ description: "Every kind of notification, with your setting." }),
    digestMinute: minuteOfDayField.meta({
      description: "When the digest is sent, in minutes after midnight in your time zone.",
    }),
    quietFrom: minuteOfDayField.nullable().meta({
      description:
        "The start of your quiet hours, in minutes after midnight. No emails or push notifications are sent during this time. Null for no quiet hours.",
    }),
    quietTo: minuteOfDayField.nullable().meta({
      description: "The end of your quiet hours. If it's earlier than the start, they end the next day.",
    }),
    timeZone: z.string().meta({ description: "The time zone for these times." }),
    version: z.int(),
  })
  .meta({ id: "NotificationPreferences" });
export type NotificationPreferences = z.output<typeof NotificationPreferences>;
