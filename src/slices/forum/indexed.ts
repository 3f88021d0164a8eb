/**
 * What search can find of threads: the thread, and each reply separately. Never a name, and nothing hidden.
 *
 * The first page is one part of the index. Each later reply is a part of its own, so that a new reply doesn't index
 * thousands again. Its id here is that of the thread, a slash, and its own.
 */
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, audienceOfPerson, audienceOfStaff } from "#slices/courses/api.ts";
import { discussionStarted, threadAnswered, threadChanged, threadCreated, threadReplied } from "./events.ts";
import { repliesPerPage } from "./schema.ts";
import { threadsSeenBy } from "./seen-threads.ts";
import { threadSubject } from "./subjects.ts";
import type { ForumTables, RepliesTable, ThreadsTable } from "./tables.ts";
import { pageOfReply, replyRows } from "./thread-detail.ts";
import type { Db } from "./threads.ts";

const kind = "thread";
const threadIdsAfter = idsOf<ForumTables>()("threads");

export const indexedThreads = searchable({
  kind,
  path: threadSubject.path,
  changed: on([threadCreated, discussionStarted, threadReplied, threadAnswered, threadChanged], (event) =>
    "replyId" in event ? `${event.threadId}/${event.replyId}` : event.threadId,
  ),
  async changes(database, ids) {
    const changes: SourceChange[] = [];
    for (const id of ids) changes.push(...(await changesFor(tablesOf<ForumTables>(database), id)));
    return changes;
  },
  async idsAfter(database, range) {
    const threadIds = await threadIdsAfter(database, range);
    if (threadIds.length === 0) return [];
    const replies = await tablesOf<ForumTables>(database)
      .selectFrom("threads")
      .innerJoin("replies", "replies.thread_id", "threads.id")
      .select(["thread_id", "replies.id"])
      .where("threads.id", "in", threadIds)
      .where("reply_count", ">", repliesPerPage)
      .orderBy("replies.id")
      .execute();
    const byThread = Map.groupBy(replies, (reply) => reply.thread_id);
    return threadIds.flatMap((threadId) => [
      threadId,
      ...(byThread.get(threadId) ?? []).slice(repliesPerPage).map(({ id }) => `${threadId}/${id}`),
    ]);
  },
  readable: threadsSeenBy,
});

async function changesFor(db: Db, id: string): Promise<SourceChange[]> {
  const [sourceId = "", replyId] = id.split("/");
  const row = await db.selectFrom("threads").selectAll().where("id", "=", sourceId).executeTakeFirst();
  if (row === undefined) return [{ kind, sourceId, change: "remove" }];
  const replacing = { kind, sourceId, change: "replace", audiences: audiencesOf(row) } as const;
  const firstPage = async (): Promise<SourceChange> => ({
    ...replacing,
    part: "thread",
    entries: [
      { place: "", title: row.title, heading: "", body: plainText(row.body), authorId: row.asker_id },
      ...entriesOf(await replyRows(db, row.id, 1), row.title),
    ],
    edition: editionOf(row.title, row.body),
  });
  if (replyId === undefined) return [await firstPage()];
  // Erasing a reply moves later ones forward, so one on the first page can still have a part of its own.
  if ((await pageOfReply(db, row.id, replyId)) === 1)
    return [{ ...replacing, part: replyId, entries: [] }, await firstPage()];
  const replies = await db.selectFrom("replies").selectAll().where("id", "=", replyId).execute();
  // The entry leaves out the thread's title, so that it stays correct when the thread is edited or erased.
  return [{ ...replacing, part: replyId, entries: entriesOf(replies, "") }];
}

function audiencesOf(row: ThreadsTable): string[] {
  const own = [audienceOfStaff(row.course_id), audienceOfPerson(row.asker_id)];
  return row.visibility === "class" ? [...own, audienceOfCourse(row.course_id)] : own;
}

function entriesOf(replies: readonly RepliesTable[], title: string) {
  return replies
    .filter((reply) => reply.hidden_at === null)
    .map((reply) => ({
      place: `reply=${reply.id}`,
      title,
      heading: "",
      body: plainText(reply.body),
      authorId: reply.author_id,
    }));
}
