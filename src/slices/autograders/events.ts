/** Events about tests. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** A submission got no score, and not because of its files. */
export const testsFailed = eventType<{ courseId: string; assignmentId: string; edition: number }>(
  "autograder.failed",
);
