/** Events about talks. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const talkAdded = eventType<{ talkId: string; courseId: string }>("talk.added");
