/** Deletes notifications with the person's account. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import { mergeInNotices } from "./merge-person.ts";
import type { NoticesTables } from "./tables.ts";

export const noticesPerson = personLifeFor<NoticesTables>()({
  merge: mergeInNotices,
  tables: {
    notices: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Notices",
      unique: [["person_id", "event_key"]],
      leaveOut: ["event_key", "mail_at", "mail_as", "mail_id"],
    },
    notice_mails: { key: ["id"], theirs: ["person_id"], shown: "Notification emails" },
    notice_preferences: {
      key: ["person_id", "kind"],
      theirs: ["person_id"],
      shown: "Notifications sent by email",
      whenMerged: "ended",
    },
    notice_settings: {
      key: ["person_id"],
      theirs: ["person_id"],
      shown: "Times for notification emails",
      whenMerged: "ended",
    },
    reminders: "nobody",
    push_subscriptions: {
      key: ["id"],
      theirs: ["person_id"],
      shown: "Devices with push notifications",
      leaveOut: ["session_id", "endpoint", "p256dh", "auth"],
      whenMerged: "ended",
    },
    waiting_pushes: {
      key: ["person_id", "notice_id"],
      theirs: ["person_id"],
      shown: { never: "only says that a notification is about to be pushed" },
      whenMerged: "ended",
    },
    notice_pushes: { key: ["id"], theirs: ["person_id"], shown: "Push notifications", whenMerged: "ended" },
  },
});
