/** Where questions are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { threadsSeenBy } from "./seen-threads.ts";

export const threadSubject: Subject = {
  kind: "thread",
  path: ({ courseId, id }) => `/courses/${courseId}/forum/${id}`,
  seenBy: threadsSeenBy,
};
