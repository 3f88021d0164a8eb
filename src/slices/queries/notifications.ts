/** Who is notified about questions and answers. */
import { uuidv7Time } from "#base/ids.ts";
import { hourMs } from "#base/time-units.ts";
import { notification, type Occasion } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { staffRoles } from "#slices/courses/api.ts";
import {
  peopleMentioned,
  queryAnswered,
  queryCreated,
  queryFollowedUp,
  queryMerged,
  queryReplied,
} from "./events.ts";
import { hasForum } from "./migrations/0003-forum.ts";
import { querySubject } from "./subjects.ts";
import type { QueriesTables } from "./tables.ts";

export const queriesNotifications = [
  notification({
    kind: "query_asked",
    about: querySubject,
    when: on([queryCreated], ({ courseId, queryId: id, askerId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId ?? "" },
    })),
    mail: "digest",
    line: (title) => `New question: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "query_answered",
    about: querySubject,
    when: on([queryAnswered], ({ courseId, queryId: id, askerId, answerId }) => ({
      courseId,
      id,
      to: askerOf(id, askerId),
      oncePer: answerId,
    })),
    mail: "at_once",
    line: (title) => `Your question was answered: ${title}`,
    because: "you asked the question",
  }),
  notification({
    kind: "query_followed_up",
    about: querySubject,
    when: on([queryFollowedUp], ({ courseId, queryId: id, askerId, answerId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId ?? "" },
      oncePer: answerId,
    })),
    mail: "digest",
    line: (title) => `A question has a follow-up: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "query_merged",
    about: querySubject,
    when: on([queryMerged], ({ courseId, queryId: id, askerId }, position) => ({
      courseId,
      id,
      to: askerOf(id, askerId),
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => `Your question was merged with a similar one: ${title}`,
    because: "you asked the question",
  }),
  notification({
    kind: "query_replied",
    about: querySubject,
    when: on([queryReplied], ({ courseId, queryId: id, answerId }) => ({
      courseId,
      id,
      to: { people: (database) => followersOf(database, courseId, answerId) },
      // A busy thread must not flood its followers.
      oncePer: Math.floor(uuidv7Time(answerId) / hourMs),
    })),
    mail: "digest",
    line: (title) => `New replies: ${title}`,
    because: "you follow the thread, or someone replied to you",
  }),
  notification({
    kind: "query_mentioned",
    about: querySubject,
    when: on([peopleMentioned], ({ courseId, queryId: id, postId, mentionedIds }) => ({
      courseId,
      id,
      to: { people: async () => mentionedIds },
      oncePer: postId,
    })),
    mail: "at_once",
    line: (title) => `You were mentioned: ${title}`,
    because: "someone mentioned you in the forum",
  }),
];

/** Events don't name an anonymous asker, so their question is looked up. */
function askerOf(queryId: string, askerId: string | null): Occasion["to"] {
  if (askerId !== null) return { personId: askerId };
  return {
    async people(database) {
      const rows = await tablesOf<QueriesTables>(database)
        .selectFrom("queries")
        .select("asker_id")
        .where("id", "=", queryId)
        .execute();
      return rows.map((row) => row.asker_id);
    },
  };
}

/** Who follows the thread of a reply, and whom it responds to. The student who asked a question hears of answers anyway. */
async function followersOf(database: Database, courseId: string, answerId: string): Promise<string[]> {
  if (!(await hasForum(database))) return [];
  const db = tablesOf<QueriesTables>(database);
  const reply = await db
    .selectFrom("answers")
    .innerJoin("queries", "queries.id", "answers.query_id")
    .leftJoin("answers as parent", "parent.id", "answers.reply_to")
    .select([
      "queries.id",
      "queries.kind",
      "asker_id",
      "answers.author_id",
      "parent.author_id as parentAuthorId",
    ])
    .where("answers.id", "=", answerId)
    .executeTakeFirst();
  if (reply === undefined) return [];
  const follows = await db
    .selectFrom("forum_follows")
    .select("person_id")
    .where("course_id", "=", courseId)
    .where("post_id", "=", reply.id)
    .execute();
  const people = new Set(follows.map((follow) => follow.person_id));
  if (reply.parentAuthorId !== null) people.add(reply.parentAuthorId);
  people.delete(reply.author_id);
  if (reply.kind !== "discussion") people.delete(reply.asker_id);
  return [...people];
}
