/** Everything that belongs to the notices slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { countNotices } from "./count-notices.ts";
import { noticesLife } from "./course-life.ts";
import { getNoticePreferences } from "./get-notice-preferences.ts";
import { listNotices } from "./list-notices.ts";
import { markNoticesRead } from "./mark-notices-read.ts";
import { notices } from "./migrations/0001-notices.ts";
import { push } from "./migrations/0002-push.ts";
import { noticesPerson } from "./person-life.ts";
import { beginPushSubscription } from "./push/begin-push-subscription.ts";
import { pushNotices } from "./push/push-notices.ts";
import { sendPushJob } from "./push/send-push.ts";
import { subscribeToPush } from "./push/subscribe-to-push.ts";
import { unsubscribeFromPush } from "./push/unsubscribe-from-push.ts";
import { remindOfDueDates, remindStudents } from "./remind.ts";
import { sendNotices } from "./send-notices.ts";
import { noticesTables } from "./tables.ts";
import { mailNotices } from "./take-up.ts";
import { notifyPeople, spreadNotice, tellOfEvents } from "./tell.ts";
import { noticeRetention, trimNotices } from "./trim-notices.ts";
import { unsubscribe } from "./unsubscribe.ts";
import { updateNoticePreferences } from "./update-notice-preferences.ts";

export const noticesSlice = {
  name: "notices",
  grpcService: "NoticesService",
  audience: "none",
  summary: "Notifications about courses, in the app, by push and by email.",
  operations: [
    listNotices,
    countNotices,
    markNoticesRead,
    getNoticePreferences,
    updateNoticePreferences,
    unsubscribe,
    beginPushSubscription,
    subscribeToPush,
    unsubscribeFromPush,
  ],
  subscribers: [tellOfEvents],
  jobs: [spreadNotice, notifyPeople, remindStudents, sendNotices, sendPushJob, trimNotices],
  schedules: [mailNotices, pushNotices, remindOfDueDates],
  staysOpen: [{ reason: "Notifications, without titles that a classmate could have written." }],
  migrations: [notices, push],
  withinSections: [{ reason: "Each subject decides who sees it." }],
  tables: noticesTables,
  course: noticesLife,
  person: noticesPerson,
  contributes: [noticeRetention],
} as const satisfies Slice;
