/** Tells the person who started a step how it ended. */

import { exactTime } from "#base/time.ts";
import { notification } from "#contributions/notifications.ts";
import type { SeenSubject, Subject } from "#contributions/subject.ts";
import { on } from "#kernel/declare/event.ts";
import { longStepFinished, stepStopped } from "./events.ts";
import { isStaffOfTask } from "./policy.ts";

const taskSubject: Subject = {
  kind: "grading_task",
  path: ({ courseId, id }) => `/courses/${courseId}/ai-grading/${id}`,
  async seenBy(viewing, ids) {
    const seen = new Map<string, SeenSubject>();
    for (const taskId of ids) {
      const decision = await isStaffOfTask.decide({
        ...viewing,
        now: exactTime(viewing.now),
        input: { taskId },
      });
      if (decision.allowed) seen.set(taskId, { title: decision.found.row.title });
    }
    return seen;
  },
};

const tell = (kind: string, event: typeof stepStopped, line: (title: string) => string) =>
  notification({
    kind,
    about: taskSubject,
    when: on([event], ({ courseId, taskId: id, personId }, oncePer) => ({
      courseId,
      id,
      to: { personId },
      oncePer,
    })),
    mail: "digest",
    line,
    because: "you started it",
  });

export const aiGradingNotifications = [
  tell("proposals_ready", longStepFinished, (title) => `Grading with AI is ready for you: ${title}`),
  tell("proposals_stopped", stepStopped, (title) => `Grading with AI has stopped: ${title}`),
];
