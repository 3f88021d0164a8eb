/** Events about items. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** A job has written the drafts that this person asked for, or as many as it could. */
export const draftsWritten = eventType<{ generationId: string; courseId: string; personId: string }>(
  "item_drafts.written",
);

/** Questions were added to the bank, or one was edited. */
export const itemsChanged = eventType<{ courseId: string }>("items.changed");
