/** Deletes notifications with the person's account. */
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { mergeInNotices } from "./merge-person.ts";
import { selectNotices } from "./select-notices.ts";
import type { NoticesTables } from "./tables.ts";

const receivedNotices = personSectionFor<NoticesTables>()({
  name: "notices",
  title: "Notices",
  async page({ db, slices, personId, actor }, { limit, offset }) {
    const rows = await (await selectNotices(db, slices, { personId, actor }))
      .select(["id", "kind", "course_id", "subject_id", "created_at", "read_at"])
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows };
  },
});

export const noticesPerson = personLifeFor<NoticesTables>()({
  merge: mergeInNotices,
  sections: [receivedNotices],
  tables: {
    notices: {
      key: ["id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: { by: receivedNotices.name },
      unique: [["person_id", "event_key"]],
    },
    notice_mails: { key: ["id"], theirs: ["person_id"], isPartlyPrivate: true, shown: "Notification emails" },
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
      isPartlyPrivate: true,
      shown: { never: "only says that a notification is about to be pushed" },
      whenMerged: "ended",
    },
    notice_pushes: {
      key: ["id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Push notifications",
      whenMerged: "ended",
    },
  },
});
