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
  enrolmentEnded,
  enrolmentRoleChanged,
  enrolmentStarted,
} from "./events.ts";
import { listEnrolments } from "./members/list-enrolments.ts";

export const coursesWebhooks = [
  offerToWebhooks({
    events: [courseCreated, courseCopied, courseUpdated, courseStateChanged],
    fields: ["courseId"],
    read: getCourse,
  }),
  offerToWebhooks({
    events: [enrolmentStarted, enrolmentRoleChanged, enrolmentEnded],
    fields: ["courseId", "enrolmentId", "personId"],
    read: listEnrolments,
  }),
  offerToWebhooks({
    events: [announcementPosted],
    fields: ["courseId", "announcementId"],
    read: getAnnouncement,
  }),
];
