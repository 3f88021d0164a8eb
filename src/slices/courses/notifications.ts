/** Who is notified about announcements and enrollments. */
import { on } from "#kernel/declare/event.ts";
import { notification } from "./contributions/notifications.ts";
import { announcementPosted, enrolmentStarted } from "./events.ts";
import { CourseRole } from "./schema.ts";
import { announcementSubject, courseSubject } from "./subjects.ts";

/** Ways into a course that aren't the person's own doing. */
const broughtIn = ["admin", "instructor", "import"];

export const coursesNotifications = [
  notification({
    kind: "announcement_posted",
    about: announcementSubject,
    when: on([announcementPosted], ({ courseId, announcementId: id, postedBy }) => ({
      courseId,
      id,
      to: { roles: CourseRole.options, except: postedBy },
    })),
    mail: "at_once",
    line: (title) => `Announcement: ${title}`,
    because: "you're in the course",
  }),
  notification({
    kind: "enrolment_started",
    about: courseSubject,
    when: on([enrolmentStarted], ({ courseId, personId, origin }, position) =>
      broughtIn.includes(origin) ? { courseId, id: courseId, to: { personId }, oncePer: position } : null,
    ),
    mail: "at_once",
    line: () => "You've been added to this course",
    because: "you were added to a course",
  }),
];
