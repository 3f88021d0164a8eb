/** Events about threads. They contain ids only, and never that of an anonymous author. */
import { eventType } from "#kernel/declare/event.ts";

type QueryFacts = { queryId: string; courseId: string };
/** `askerId` is null if the question is anonymous. It's then the student who asked `queryId`. */
type AskerFacts = QueryFacts & { askerId: string | null };

export const queryCreated = eventType<AskerFacts>("query.created");
export const discussionStarted = eventType<QueryFacts>("query.discussion_started");
/** One for each new answer, follow-up or reply. */
export const queryReplied = eventType<QueryFacts & { answerId: string }>("query.replied");
/** `postId` is the id of the thread or of a reply. */
export const peopleMentioned = eventType<QueryFacts & { postId: string; mentionedIds: string[] }>(
  "query.mentioned",
);
/** One for each person with this question: who asked it, asked a merged one, or said "me too". */
export const queryAnswered = eventType<AskerFacts & { answerId: string }>("query.answered");
/** The student added a follow-up, so it is open again. */
export const queryFollowedUp = eventType<AskerFacts & { answerId: string }>("query.followed_up");
/** The student will find the answers to another question in theirs. */
export const queryMerged = eventType<AskerFacts & { intoQueryId: string }>("query.merged");
export const queryUnmerged = eventType<QueryFacts & { fromQueryId: string }>("query.unmerged");
/** Its text or visibility has changed, or the reply `answerId` has. */
export const queryChanged = eventType<QueryFacts & { answerId?: string }>("query.changed");
export const queryClosed = eventType<QueryFacts>("query.closed");
export const queryReopened = eventType<QueryFacts>("query.reopened");
