/** Events about threads. They contain ids only, and never that of an anonymous author. */
import { eventType } from "#kernel/declare/event.ts";

type ThreadFacts = { threadId: string; courseId: string };
/** `askerId` is null if the question is anonymous. Subscribers then look up who asked `threadId`. */
type AskerFacts = ThreadFacts & { askerId: string | null };

export const threadCreated = eventType<AskerFacts>("thread.created");
export const discussionStarted = eventType<ThreadFacts>("thread.discussion_started");
/** One for each new answer, follow-up or reply. */
export const threadReplied = eventType<ThreadFacts & { replyId: string }>("thread.replied");
/** `postId` is the id of the thread or of a reply. */
export const peopleMentioned = eventType<ThreadFacts & { postId: string; mentionedIds: string[] }>(
  "thread.mentioned",
);
/** One for each person with this question: who asked it, asked a merged one, or said "me too". */
export const threadAnswered = eventType<AskerFacts & { replyId: string }>("thread.answered");
/** The student added a follow-up, so it is open again. */
export const threadFollowedUp = eventType<AskerFacts & { replyId: string }>("thread.followed_up");
/** The question `threadId` was merged into `intoThreadId`, so its asker now gets the answers to that one. */
export const threadMerged = eventType<AskerFacts & { intoThreadId: string }>("thread.merged");
export const threadUnmerged = eventType<ThreadFacts & { fromThreadId: string }>("thread.unmerged");
/** Its text or visibility has changed, or the reply `replyId` has. */
export const threadChanged = eventType<ThreadFacts & { replyId?: string }>("thread.changed");
export const threadClosed = eventType<ThreadFacts>("thread.closed");
export const threadReopened = eventType<ThreadFacts>("thread.reopened");
