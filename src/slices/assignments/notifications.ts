/** Who is notified about assignments, submissions and grades. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { dueFor, dueSoon } from "#slices/activities/api.ts";
import { staffRoles } from "#slices/courses/api.ts";
import { peopleOfAttempt, peopleOfExtension } from "./assignment/whom-it-concerns.ts";
import {
  assignmentAssigned,
  assignmentPublished,
  extensionGranted,
  gradeChanged,
  gradeReleased,
  regradeRequestAnswered,
  regradeRequestOpened,
  submissionReceived,
} from "./events.ts";
import { assignmentSubject, submissionSubject } from "./subjects.ts";

export const assignmentsNotifications = [
  notification({
    kind: "assignment_published",
    about: assignmentSubject,
    when: on([assignmentPublished, assignmentAssigned], ({ courseId, assignmentId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New assignment: ${title}`,
    because: "you're a student in the course",
    dueFor,
  }),
  notification({
    kind: "assignment_due_soon",
    about: assignmentSubject,
    when: dueSoon(assignmentSubject),
    mail: "at_once",
    line: (title) => `Due soon and not submitted yet: ${title}`,
    because: "you haven't submitted an assignment yet",
    dueFor,
  }),
  notification({
    kind: "grade_released",
    about: assignmentSubject,
    when: on([gradeReleased], ({ courseId, assignmentId: id, studentId }, position) => ({
      courseId,
      id,
      to: { personId: studentId },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `Your grade is available: ${title}`,
    because: "you submitted this work",
  }),
  notification({
    kind: "feedback_changed",
    about: assignmentSubject,
    when: on([gradeChanged], ({ courseId, assignmentId: id, studentId, hasSamePoints }, position) =>
      hasSamePoints ? { courseId, id, to: { personId: studentId }, oncePer: position } : null,
    ),
    mail: "at_once",
    line: (title) => `You have new feedback: ${title}`,
    because: "you submitted this work",
  }),
  // Receipts are the only notifications about something you did yourself. The rest of your group gets them too.
  notification({
    kind: "submission_received",
    about: assignmentSubject,
    when: on(
      [submissionReceived],
      ({ courseId, assignmentId: id, submissionId, attempt, studentId, sawReceipt }) => ({
        courseId,
        id,
        to: { people: (database) => peopleOfAttempt(database, { submissionId, attempt }) },
        oncePer: `${submissionId}:${attempt}`,
        ...(sawReceipt && { seenBy: studentId }),
      }),
    ),
    mail: "at_once",
    line: (title) => `Submission received: ${title}`,
    because: "you or your group submitted this work",
  }),
  notification({
    kind: "extension_granted",
    about: assignmentSubject,
    when: on([extensionGranted], ({ courseId, assignmentId: id, extensionId }, position) => ({
      courseId,
      id,
      to: { people: (database) => peopleOfExtension(database, extensionId) },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `You have an extension: ${title}`,
    because: "you or your group got an extension",
    dueFor,
  }),
  notification({
    kind: "regrade_request_opened",
    about: submissionSubject,
    when: on([regradeRequestOpened], ({ courseId, submissionId: id, regradeRequestId }) => ({
      courseId,
      id,
      to: { roles: staffRoles },
      oncePer: regradeRequestId,
    })),
    mail: "digest",
    line: (title) => `New regrade request: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "regrade_request_answered",
    about: assignmentSubject,
    when: on([regradeRequestAnswered], ({ courseId, assignmentId: id, studentId, regradeRequestId }) => ({
      courseId,
      id,
      to: { personId: studentId },
      oncePer: regradeRequestId,
    })),
    mail: "at_once",
    line: (title) => `Your regrade request was answered: ${title}`,
    because: "you requested a regrade",
  }),
];
