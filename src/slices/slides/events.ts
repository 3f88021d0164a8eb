/** Events about decks. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** `personId` asked for it, and `runId` differs each time. */
export type WritingEnded = { deckId: string; courseId: string; personId: string; runId: string };

export const deckWritten = eventType<WritingEnded>("deck.written");
export const deckFailed = eventType<WritingEnded>("deck.failed");
