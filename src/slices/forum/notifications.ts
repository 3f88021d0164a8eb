/** Who is notified about questions and answers. */
import { timeOfId } from "#base/ids.ts";
import { hourMs } from "#base/time-units.ts";
import { notification, type Occasion } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { staffRoles } from "#slices/courses/api.ts";
import {
  peopleMentioned,
  threadAnswered,
  threadCreated,
  threadFollowedUp,
  threadMerged,
  threadReplied,
} from "./events.ts";
import { threadSubject } from "./subjects.ts";
import type { ForumTables } from "./tables.ts";

export const forumNotifications = [
  notification({
    kind: "thread_asked",
    about: threadSubject,
    when: on([threadCreated], ({ courseId, threadId: id, askerId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId },
    })),
    mail: "digest",
    line: (title) => `New question: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "thread_answered",
    about: threadSubject,
    when: on([threadAnswered], ({ courseId, threadId: id, askerId, replyId }) => ({
      courseId,
      id,
      to: askerOf(id, askerId),
      oncePer: replyId,
    })),
    mail: "at_once",
    line: (title) => `Your question was answered: ${title}`,
    because: "you asked the question",
  }),
  notification({
    kind: "thread_followed_up",
    about: threadSubject,
    when: on([threadFollowedUp], ({ courseId, threadId: id, askerId, replyId }) => ({
      courseId,
      id,
      to: { roles: staffRoles, except: askerId },
      oncePer: replyId,
    })),
    mail: "digest",
    line: (title) => `A question has a follow-up: ${title}`,
    because: "you teach the course",
  }),
  notification({
    kind: "thread_merged",
    about: threadSubject,
    when: on([threadMerged], ({ courseId, threadId: id, askerId }, position) => ({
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
    kind: "thread_replied",
    about: threadSubject,
    when: on([threadReplied], ({ courseId, threadId: id, replyId }) => ({
      courseId,
      id,
      to: { people: (database) => followersOf(database, courseId, replyId) },
      // A busy thread must not flood its followers.
      oncePer: Math.floor(timeOfId(replyId) / hourMs),
    })),
    mail: "digest",
    line: (title) => `New replies: ${title}`,
    because: "you follow the thread, or someone replied to you",
  }),
  notification({
    kind: "thread_mentioned",
    about: threadSubject,
    when: on([peopleMentioned], ({ courseId, threadId: id, postId, mentionedIds }) => ({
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
function askerOf(threadId: string, askerId: string | null): Occasion["to"] {
  if (askerId !== null) return { personId: askerId };
  return {
    async people(database) {
      const rows = await tablesOf<ForumTables>(database)
        .selectFrom("threads")
        .select("asker_id")
        .where("id", "=", threadId)
        .execute();
      return rows.map((row) => row.asker_id);
    },
  };
}

/** Who follows the thread of a reply, and whom it responds to. The student who asked a question hears of answers anyway. */
async function followersOf(database: Database, courseId: string, replyId: string): Promise<string[]> {
  const db = tablesOf<ForumTables>(database);
  const reply = await db
    .selectFrom("replies")
    .innerJoin("threads", "threads.id", "replies.thread_id")
    .leftJoin("replies as parent", "parent.id", "replies.reply_to")
    .select([
      "threads.id",
      "threads.kind",
      "asker_id",
      "replies.author_id",
      "parent.author_id as parentAuthorId",
    ])
    .where("replies.id", "=", replyId)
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
