/** Who is notified about announcements and enrollments. */
import { on } from "#kernel/declare/event.ts";
import { notification, type Occasion } from "./contributions/notifications.ts";
import { announcementPosted, coursePublished, enrolmentStarted } from "./events.ts";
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
    when: on([enrolmentStarted, coursePublished], (facts, position): Occasion | null => {
      const course = { courseId: facts.courseId, id: facts.courseId };
      // People who were added to a draft haven't heard of it yet.
      if ("publishedBy" in facts)
        return { ...course, to: { roles: ["student", "observer"], except: facts.publishedBy } };
      const { personId, origin } = facts;
      return broughtIn.includes(origin) ? { ...course, to: { personId }, oncePer: position } : null;
    }),
    mail: "at_once",
    line: () => "You've been added to this course",
    because: "you were added to a course",
  }),
];
