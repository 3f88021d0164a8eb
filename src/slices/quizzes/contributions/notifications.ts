/** Who is notified about quizzes and their results. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { dueFor, dueSoon } from "#slices/activities/api.ts";
import {
  accommodationGranted,
  quizAssigned,
  quizGraded,
  quizPublished,
  regradeRequestAnswered,
  resultsReleased,
} from "../events.ts";
import { quizSubject as about } from "../subjects.ts";

const toStudent = (data: { courseId: string; quizId: string; studentId: string }, position: number) => ({
  courseId: data.courseId,
  id: data.quizId,
  to: { personId: data.studentId },
  oncePer: position,
});

export const quizNotifications = [
  notification({
    kind: "quiz_published",
    about,
    when: on([quizPublished, quizAssigned], ({ courseId, quizId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New quiz: ${title}`,
    because: "you're a student in the course",
    dueFor,
  }),
  notification({
    kind: "quiz_due_soon",
    about,
    when: dueSoon(about),
    mail: "at_once",
    line: (title) => `Quiz closes soon: ${title}`,
    because: "you haven't taken a quiz yet",
    dueFor,
  }),
  notification({
    kind: "quiz_accommodation",
    about,
    when: on([accommodationGranted], toStudent),
    mail: "at_once",
    line: (title) => `Your time or attempts have changed: ${title}`,
    because: "an instructor changed a quiz's rules for you",
    dueFor,
  }),
  notification({
    kind: "quiz_results",
    about,
    when: on([resultsReleased], ({ courseId, quizId: id }, position) => ({
      courseId,
      id,
      to: { roles: ["student"] },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `Quiz results are available: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "quiz_graded",
    about,
    when: on([quizGraded], toStudent),
    mail: "at_once",
    line: (title) => `You have a new quiz grade: ${title}`,
    because: "you took this quiz",
  }),
  notification({
    kind: "quiz_regrade_request_answered",
    about,
    when: on([regradeRequestAnswered], toStudent),
    mail: "at_once",
    line: (title) => `Your regrade request was answered: ${title}`,
    because: "you requested a regrade",
  }),
];
