/** Tells staff of a regrade request for one answer, in a quiz or on paper. A request for an assignment opens its submission instead. */

import { notification } from "#contributions/notifications.ts";
import { eventType, on } from "#kernel/declare/event.ts";
import { anyActivity } from "#slices/activities/api.ts";
import { staffOfStudent } from "#slices/courses/api.ts";

export const answerRegradeRequested = eventType<{ courseId: string; activityId: string; studentId: string }>(
  "answer.regrade-requested",
);

export const regradeRequestedNotification = notification({
  kind: "answer_regrade_requested",
  about: anyActivity,
  when: on([answerRegradeRequested], ({ courseId, activityId: id, studentId }, position) => ({
    courseId,
    id,
    to: { people: (database) => staffOfStudent(database, courseId, studentId) },
    oncePer: position,
  })),
  mail: "digest",
  line: (title) => `New regrade request: ${title}`,
  because: "you teach the course",
});
