/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { getAnnouncement } from "./announcements/get-announcement.ts";
import { getCourse } from "./course/get-course.ts";
import {
  announcementPosted,
  courseCopied,
  courseCreated,
  courseStateChanged,
  courseUpdated,
  enrollmentEnded,
  enrollmentRoleChanged,
  enrollmentStarted,
} from "./events.ts";
import { listEnrollments } from "./members/list-enrollments.ts";

export const coursesWebhooks = [
  offerToWebhooks({
    events: [courseCreated, courseCopied, courseUpdated, courseStateChanged],
    fields: ["courseId"],
    read: getCourse,
  }),
  offerToWebhooks({
    events: [enrollmentStarted, enrollmentRoleChanged, enrollmentEnded],
    fields: ["courseId", "enrollmentId", "personId"],
    read: listEnrollments,
  }),
  offerToWebhooks({
    events: [announcementPosted],
    fields: ["courseId", "announcementId"],
    read: getAnnouncement,
  }),
];
