/** Deletes notifications with the person's account. */
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { mergeInNotifications } from "./merge-person.ts";
import { selectNotifications } from "./select-notifications.ts";
import type { NotificationsTables } from "./tables.ts";

const receivedNotifications = personSectionFor<NotificationsTables>()({
  name: "notifications",
  title: "Notifications",
  async page({ db, slices, personId, actor }, { limit, offset }) {
    const rows = await (await selectNotifications(db, slices, { personId, actor }))
      .select(["id", "kind", "course_id", "subject_id", "created_at", "read_at"])
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows };
  },
});

export const notificationsPerson = personLifeFor<NotificationsTables>()({
  merge: mergeInNotifications,
  sections: [receivedNotifications],
  tables: {
    notifications: {
      key: ["id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: { by: receivedNotifications.name },
      unique: [["person_id", "event_key"]],
    },
    notification_mails: {
      key: ["id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Notification emails",
    },
    notification_preferences: {
      key: ["person_id", "kind"],
      theirs: ["person_id"],
      shown: "Notifications sent by email",
      whenMerged: "ended",
    },
    notification_settings: {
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
      key: ["person_id", "notification_id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: { never: "only says that a notification is about to be pushed" },
      whenMerged: "ended",
    },
    notification_pushes: {
      key: ["id"],
      theirs: ["person_id"],
      isPartlyPrivate: true,
      shown: "Push notifications",
      whenMerged: "ended",
    },
  },
});
