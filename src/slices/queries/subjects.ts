/** Where questions are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { queriesSeenBy } from "./seen-queries.ts";

export const querySubject: Subject = {
  kind: "query",
  path: ({ courseId, id }) => `/courses/${courseId}/queries/${id}`,
  seenBy: queriesSeenBy,
};
