/** How threads and replies are reported, classified and hidden. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { moderatedContent } from "#slices/moderation/api.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { discussionStarted, threadChanged, threadCreated, threadReplied } from "../events.ts";
import { threadsSeenBy } from "../seen-threads.ts";
import { threadSubject } from "../subjects.ts";
import type { ForumTables } from "../tables.ts";

const looksFor = ["abuse", "distress", "frustration"] as const;

const threads = moderatedContent({
  kind: "thread",
  looksFor,
  written: on([threadCreated, discussionStarted, threadChanged], (event) =>
    "replyId" in event ? null : { courseId: event.courseId, ids: [event.threadId] },
  ),
  async load(database, courseId, ids) {
    const rows = await tablesOf<ForumTables>(database)
      .selectFrom("threads")
      .selectAll()
      .where("id", "in", ids)
      .where("course_id", "=", courseId)
      .where(isNotDeleted)
      .execute();
    return new Map(
      rows.map((row) => [
        row.id,
        {
          authorId: row.asker_id,
          text: [row.title, row.body, ...(row.poll?.options ?? [])].join("\n\n"),
          path: threadSubject.path({ courseId, id: row.id }),
          isHidden: row.visibility_before_hiding !== null,
        },
      ]),
    );
  },
  seenBy: async (viewing, _courseId, ids) => new Set((await threadsSeenBy(viewing, ids)).keys()),
  // A hidden thread is one that the class can't see, so no other rule has to know about moderation.
  async setHidden({ tx, emit }, { courseId, id }, isHidden) {
    await tablesOf<ForumTables>(tx)
      .updateTable("threads")
      .set((each) =>
        isHidden
          ? {
              visibility: "staff",
              visibility_before_hiding: each.fn.coalesce("visibility_before_hiding", "visibility"),
            }
          : {
              visibility: each.fn.coalesce("visibility_before_hiding", "visibility"),
              visibility_before_hiding: null,
            },
      )
      .where("id", "=", id)
      .execute();
    emit(threadChanged, { threadId: id, courseId });
  },
});

const replyRows = (database: Database, courseId: string, ids: readonly string[]) =>
  tablesOf<ForumTables>(database)
    .selectFrom("replies")
    .innerJoin("threads", "threads.id", "replies.thread_id")
    .selectAll("replies")
    .where("replies.id", "in", ids)
    .where("threads.course_id", "=", courseId)
    .execute();

const replies = moderatedContent({
  kind: "reply",
  looksFor,
  written: on([threadReplied, threadChanged], ({ courseId, replyId }) =>
    replyId === undefined ? null : { courseId, ids: [replyId] },
  ),
  load: async (database, courseId, ids) =>
    new Map(
      (await replyRows(database, courseId, ids)).map((row) => [
        row.id,
        {
          authorId: row.author_id,
          text: row.body,
          path: `${threadSubject.path({ courseId, id: row.thread_id })}#reply=${row.id}`,
          isHidden: row.hidden_at !== null,
        },
      ]),
    ),
  async seenBy(viewing, courseId, ids) {
    const rows = (await replyRows(viewing.database, courseId, ids)).filter((row) => row.hidden_at === null);
    const seen = await threadsSeenBy(
      viewing,
      rows.map((row) => row.thread_id),
    );
    return new Set(rows.filter((row) => seen.has(row.thread_id)).map(({ id }) => id));
  },
  async setHidden({ tx, now, emit }, { courseId, id }, isHidden) {
    const { thread_id } = await tablesOf<ForumTables>(tx)
      .updateTable("replies")
      .set(isHidden ? { hidden_at: now, endorsed_by: null, endorsed_at: null } : { hidden_at: null })
      .where("id", "=", id)
      .returning("thread_id")
      .executeTakeFirstOrThrow();
    emit(threadChanged, { threadId: thread_id, courseId, replyId: id });
  },
});

export const moderatedPosts = [threads, replies];
