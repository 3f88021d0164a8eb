/** Events about problems. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** A sheet was confirmed, removed or restored. */
export const problemsChanged = eventType<{ courseId: string; sheetId: string }>("problems.changed");

export const problemPartFinished = eventType<{ courseId: string; studentId: string; problemId: string }>(
  "problem_part.finished",
);
