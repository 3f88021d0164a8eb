/** Events about questions. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type QueryFacts = { queryId: string; courseId: string };
export const queryCreated = eventType<QueryFacts & { askerId: string }>("query.created");
/** One for each person with this question: who asked it, asked a merged one, or said "me too". */
export const queryAnswered = eventType<QueryFacts & { answerId: string; askerId: string }>("query.answered");
/** The student added a follow-up, so it is open again. */
export const queryFollowedUp = eventType<QueryFacts & { answerId: string; askerId: string }>(
  "query.followed_up",
);
/** The student will find the answers to another question in theirs. */
export const queryMerged = eventType<QueryFacts & { intoQueryId: string; askerId: string }>("query.merged");
export const queryUnmerged = eventType<QueryFacts & { fromQueryId: string }>("query.unmerged");
/** Its text, an answer or its visibility has changed. */
export const queryChanged = eventType<QueryFacts>("query.changed");
export const queryClosed = eventType<QueryFacts>("query.closed");
export const queryReopened = eventType<QueryFacts>("query.reopened");
