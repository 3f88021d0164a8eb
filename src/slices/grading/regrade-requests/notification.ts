/** Tells staff of a regrade request for one answer, in a quiz or on paper. A request for an assignment opens its submission instead. */

import { notification } from "#contributions/notifications.ts";
import { eventType, on } from "#kernel/declare/event.ts";
import type { Step } from "#kernel/declare/step.ts";
import { anyActivity } from "#slices/activities/api.ts";
import { sectionsInAnonymousWork, staffOfStudent } from "#slices/courses/api.ts";

/** Work that can hide names adds `workId` and `hidesNames`, which keep the student out of the audit trail and the event stream. */
type Request = {
  courseId: string;
  activityId: string;
  studentId: string;
  workId?: string;
  hidesNames?: boolean;
};

const answerRegradeRequested = eventType<Request>("answer.regrade-requested");

/** Call it in the command that stores the request. */
export function announceRegradeRequest(emit: Step<never>["emit"], request: Request): void {
  emit(answerRegradeRequested, request);
}

export const regradeRequestedNotification = notification({
  kind: "answer_regrade_requested",
  about: anyActivity,
  when: on([answerRegradeRequested], ({ courseId, activityId: id, studentId, hidesNames }, position) => ({
    courseId,
    id,
    to: {
      people: async (database) => {
        const kept = hidesNames ? await sectionsInAnonymousWork(database, courseId, id) : undefined;
        return staffOfStudent(database, courseId, studentId, kept?.get(studentId));
      },
    },
    oncePer: position,
  })),
  mail: "digest",
  line: (title) => `New regrade request: ${title}`,
  because: "you teach the course",
});
