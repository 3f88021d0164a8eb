/** Replies for the API. This decides whose name and which text a viewer gets. */
import { plainText } from "#shared/text/plain-text.ts";
import { namesOf } from "#slices/identity/api.ts";
import { attachmentOf, threadFiles } from "../attachments/attachments.ts";
import { loadVotes } from "../discussions/marks.ts";
import type { Reply } from "../schema.ts";
import type { RepliesTable, ThreadsTable } from "../tables.ts";
import type { Db, Viewer } from "../threads.ts";

const excerptLengthMax = 140;

/**
 * Whether a reply hides its author, or without one, the thread's first post. Replies by the thread's author are marked as theirs,
 * so they can't be more or less anonymous than the thread.
 */
export const isAnonymous = (thread: ThreadsTable, reply: RepliesTable | undefined) =>
  (reply === undefined || reply.author_role === "asker" ? thread : reply).anonymous === true;

/** Replies that are shown in the thread `row`, in the given order. Classmates only see that a hidden reply was there. */
export async function describeReplies(
  db: Db,
  row: ThreadsTable,
  replies: readonly RepliesTable[],
  viewer: Viewer,
): Promise<Reply[]> {
  if (replies.length === 0) return [];
  const parents = await parentsOf(db, row.id, replies);
  const nameOf = await namesOf(
    db,
    [...replies, ...parents.values()].flatMap((reply) => [
      reply.author_id,
      reply.endorsed_by ?? reply.author_id,
    ]),
  );
  const files = await threadFiles.list(db, {
    thread_id: [...new Set(replies.map((reply) => reply.thread_id))],
    reply_id: replies.map(({ id }) => id),
  });
  const posts = replies.map(({ id }) => ({ id, course_id: row.course_id }));
  const votesFor = await loadVotes(db, posts, viewer.marksOf);

  const person = (personId: string) => ({ personId, name: nameOf(personId) });
  const seesAll = (reply: RepliesTable) =>
    reply.author_id === viewer.personId || viewer.teaches(row.course_id);
  const isReadable = (reply: RepliesTable) => reply.hidden_at === null || seesAll(reply);
  const authorOf = (reply: RepliesTable) =>
    seesAll(reply) || (isReadable(reply) && !isAnonymous(row, reply)) ? person(reply.author_id) : null;

  return replies.map((reply) => {
    const parent = parents.get(reply.reply_to ?? "");
    return {
      replyId: reply.id,
      author: authorOf(reply),
      authorRole: reply.author_role,
      anonymous: isAnonymous(row, reply),
      kind: reply.kind,
      isOwn: reply.author_id === viewer.personId,
      isShared: reply.thread_id !== row.id,
      isHidden: reply.hidden_at !== null,
      body: isReadable(reply) ? reply.body : "",
      replyTo:
        parent === undefined || !isReadable(reply)
          ? null
          : { replyId: parent.id, author: authorOf(parent), excerpt: excerptOf(parent.body) },
      ...votesFor(reply.id),
      endorsedBy: reply.endorsed_by === null ? null : person(reply.endorsed_by),
      version: reply.version,
      editedAt: reply.edited_at,
      attachments: files
        .filter((file) => file.reply_id === reply.id && isReadable(reply))
        .map((file) => attachmentOf(file, authorOf(reply) !== null)),
      createdAt: reply.created_at,
    };
  });
}

/** What these replies respond to, by id. Only from this thread, because a shared answer comes from a private one. */
async function parentsOf(db: Db, threadId: string, replies: readonly RepliesTable[]) {
  const ids = replies.flatMap((reply) => reply.reply_to ?? []);
  const rows =
    ids.length === 0
      ? []
      : await db
          .selectFrom("replies")
          .selectAll()
          .where("id", "in", ids)
          .where("thread_id", "=", threadId)
          .where("hidden_at", "is", null)
          .execute();
  return new Map(rows.map((parent) => [parent.id, parent]));
}

function excerptOf(body: string): string {
  const characters = [...plainText(body.slice(0, 4 * excerptLengthMax)).replaceAll(/\s+/g, " ")];
  const excerpt = characters.slice(0, excerptLengthMax).join("").toWellFormed();
  return characters.length > excerptLengthMax ? `${excerpt}…` : excerpt;
}
