/** Events about practice. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const practiceAnswered = eventType<{ courseId: string; studentId: string; roundId: string }>(
  "practice_question.answered",
);
