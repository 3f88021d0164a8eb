/** Events about tools in courses. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type LinkFacts = { linkId: string; courseId: string };
/** A link was added, changed or restored. */
export const linkSaved = eventType<LinkFacts & { isPublished: boolean }>("tool_link.saved");
export const linkRemoved = eventType<LinkFacts>("tool_link.removed");
/** A student opened a link that has no grade, or the tool says that they have submitted their work. */
export const linkCompleted = eventType<LinkFacts & { studentId: string }>("tool_link.completed");
/** A tool has set, changed or cleared a student's grade. */
export const scoreReceived = eventType<{ lineItemId: string; courseId: string; studentId: string }>(
  "tool_score.received",
);
