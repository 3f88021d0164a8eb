/** Everything that belongs to the notifications slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { countNotifications } from "./count-notifications.ts";
import { getNotificationPreferences } from "./get-notification-preferences.ts";
import { listNotifications } from "./list-notifications.ts";
import { markNotificationsRead } from "./mark-notifications-read.ts";
import { migrations } from "./migrations.ts";
import { notificationsPerson } from "./person-life.ts";
import { beginPushSubscription } from "./push/begin-push-subscription.ts";
import { pushNotifications } from "./push/push-notifications.ts";
import { sendPushJob } from "./push/send-push.ts";
import { subscribeToPush } from "./push/subscribe-to-push.ts";
import { unsubscribeFromPush } from "./push/unsubscribe-from-push.ts";
import { remindOfDueDates, remindStudents } from "./remind.ts";
import { sendNotifications } from "./send-notifications.ts";
import { notificationsTables } from "./tables.ts";
import { mailNotifications } from "./take-up.ts";
import { notifyPeople, spreadNotification, tellOfEvents } from "./tell.ts";
import { notificationRetention, trimNotifications } from "./trim-notifications.ts";
import { unsubscribe } from "./unsubscribe.ts";
import { updateNotificationPreferences } from "./update-notification-preferences.ts";

export const notificationsSlice = {
  name: "notifications",
  grpcService: "NotificationsService",
  uses: ["identity", "courses", "consent"],
  audience: "none",
  summary: "Notifications about courses, in the app, by push and by email.",
  operations: [
    listNotifications,
    countNotifications,
    markNotificationsRead,
    getNotificationPreferences,
    updateNotificationPreferences,
    unsubscribe,
    beginPushSubscription,
    subscribeToPush,
    unsubscribeFromPush,
  ],
  subscribers: [tellOfEvents],
  jobs: [spreadNotification, notifyPeople, remindStudents, sendNotifications, sendPushJob, trimNotifications],
  schedules: [mailNotifications, pushNotifications, remindOfDueDates],
  staysOpen: [{ reason: "Notifications, without titles that a classmate could have written." }],
  migrations,
  withinSections: [{ reason: "Each subject decides who sees it." }],
  tables: notificationsTables,
  person: notificationsPerson,
  contributes: [notificationRetention],
} as const satisfies Slice;
