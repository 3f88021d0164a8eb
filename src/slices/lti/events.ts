/** Events about tools in courses. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** A tool has set, changed or cleared a student's grade. */
export const scoreReceived = eventType<{ lineItemId: string; courseId: string; studentId: string }>(
  "tool_score.received",
);
