/** Who is notified about announcements, enrollments and signing up. */

import { CourseRole } from "#contributions/membership.ts";
import { notification, type Occasion } from "#contributions/notifications.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  announcementPosted,
  announcementPostedToSome,
  coursePublished,
  enrollmentStarted,
  joinRequested,
  studentResetCreated,
} from "./events.ts";
import { accountSubject, announcementSubject, courseSubject } from "./subjects.ts";
import type { CoursesTables } from "./tables.ts";

/** Ways into a course that aren't the person's own doing. */
const broughtIn = ["admin", "instructor", "import"] as const;

export const coursesNotifications = [
  notification({
    kind: "announcement_posted",
    about: announcementSubject,
    when: on(
      [announcementPosted, announcementPostedToSome],
      ({ courseId, announcementId: id, postedBy }) => ({
        courseId,
        id,
        to: { roles: CourseRole.options, except: postedBy },
      }),
    ),
    mail: "at_once",
    line: (title) => `Announcement: ${title}`,
    because: "you're in the course",
  }),
  notification({
    kind: "enrollment_started",
    about: courseSubject,
    when: on([enrollmentStarted, coursePublished], (facts, position): Occasion => {
      const course = { courseId: facts.courseId, id: facts.courseId };
      // People who were added to a draft haven't heard of it yet.
      if ("publishedBy" in facts)
        return { ...course, to: { roles: ["student", "observer"], except: facts.publishedBy } };
      // A first enrollment uses the same deduplication key as publishing the course, so the student gets one notification,
      // whichever event is handled first.
      return { ...course, to: { personId: facts.personId }, ...(!facts.isFirst && { oncePer: position }) };
    }),
    async meantFor(database, courseId, personIds) {
      const rows = await tablesOf<CoursesTables>(database)
        .selectFrom("enrollments")
        .select("person_id")
        .where("course_id", "=", courseId)
        .where("person_id", "in", personIds)
        .where("origin", "in", broughtIn)
        .execute();
      return rows.map((row) => row.person_id);
    },
    mail: "at_once",
    line: () => "You've been added to this course",
    because: "you were added to a course",
  }),
  notification({
    kind: "join_requested",
    about: { ...courseSubject, path: ({ id }) => `/courses/${id}/people` },
    when: on([joinRequested], ({ courseId, day }) => ({
      courseId,
      id: courseId,
      to: { roles: ["instructor"] },
      oncePer: day,
    })),
    mail: "digest",
    line: () => "Students are waiting to be admitted",
    because: "you teach the course",
  }),
  notification({
    kind: "student_reset_created",
    // The subject is the account, not the course. Otherwise the instructor could hide this notification by unpublishing the
    // course or removing the student.
    about: accountSubject,
    reachesNonMembers: true,
    when: on([studentResetCreated], ({ courseId, personId }, position) => ({
      courseId,
      id: personId,
      to: { personId },
      oncePer: position,
    })),
    mail: "at_once",
    line: () =>
      "Your instructor created a link to reset your password. Using it removes your calendar feed and the observers you invited. If you didn't ask for it, tell your school.",
    because: "it's about your account",
  }),
];
