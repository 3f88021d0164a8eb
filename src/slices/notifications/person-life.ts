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
});
