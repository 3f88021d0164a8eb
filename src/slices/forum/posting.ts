/** What happens whenever someone writes in a thread: mentions, and storing a reply. */
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { rolesIn } from "#slices/courses/api.ts";
import { threadFiles } from "./attachments/attachments.ts";
import { peopleMentioned, threadReplied } from "./events.ts";
import { decideSee } from "./policy.ts";
import { mentionsMax, repliesMax } from "./schema.ts";
import type { ForumTables, RepliesTable, ThreadsTable } from "./tables.ts";
import type { Db } from "./threads.ts";

/** A mention is a Markdown link, so it survives drafts, edits and every editor: `[@Ada](#person=ID)`. */
const mention = /\]\(#person=([\da-f-]{36})\)/g;

function mentionedIn(body: string): Set<string> {
  return new Set([...body.matchAll(mention)].map(([, personId = ""]) => personId));
}

/**
 * Notifies the people whom a post mentions, except those that it mentioned `before` an edit. Refuses if one of them
 * can't see the thread, in the same words as for someone who doesn't exist.
 */
export async function notifyMentioned(
  { tx, emit }: Pick<Step<ForumTables>, "tx" | "emit">,
  row: ThreadsTable,
  post: { readonly id: string; readonly authorId: string; readonly body: string; readonly before?: string },
): Promise<void> {
  const personIds = [...mentionedIn(post.body).difference(mentionedIn(post.before ?? ""))].filter(
    (personId) => personId !== post.authorId,
  );
  if (personIds.length === 0) return;
  if (personIds.length > mentionsMax)
    throw invalidField("body", `You can mention up to ${mentionsMax} people.`);
  const roles = await rolesIn(tx, row.course_id, personIds);
  for (const personId of personIds) {
    const role = roles.get(personId);
    const facts = { isOwn: personId === row.asker_id, visibility: row.visibility };
    if (role === undefined || !decideSee({ kind: "member", role }, facts).allowed)
      throw invalidField("body", "You mentioned someone who can't see this thread. Remove the mention.");
  }
  emit(peopleMentioned, {
    threadId: row.id,
    courseId: row.course_id,
    postId: post.id,
    mentionedIds: personIds,
  });
}

/** A reply in this thread that isn't hidden. Otherwise refuses `field`. */
export async function requireReply(
  db: Db,
  row: ThreadsTable,
  replyId: string,
  field: string,
): Promise<RepliesTable> {
  const reply = await db
    .selectFrom("replies")
    .selectAll()
    .where("id", "=", replyId)
    .where("thread_id", "=", row.id)
    .executeTakeFirst();
  if (reply === undefined || reply.hidden_at !== null)
    throw invalidField(field, "This reply is no longer in the thread.");
  return reply;
}

type NewReply = Pick<RepliesTable, "author_id" | "author_role" | "kind" | "body" | "reply_to" | "anonymous">;

/** Stores an answer, follow-up or reply with its files, and returns its id. The caller moves the thread. */
export async function insertReply(
  step: Step<ForumTables>,
  row: ThreadsTable,
  reply: NewReply,
  attachmentIds: readonly string[],
): Promise<string> {
  const { tx, now, newId, emit } = step;
  if (row.reply_count >= repliesMax)
    throw new Refusal(
      "too_many_replies",
      `A thread can have at most ${repliesMax} replies. Start a new one.`,
    );
  if (reply.reply_to != null) await requireReply(tx, row, reply.reply_to, "replyTo");
  const id = newId();
  const unedited = { endorsed_by: null, endorsed_at: null, version: 1, edited_at: null };
  await tx
    .insertInto("replies")
    .values({ ...reply, ...unedited, id, thread_id: row.id, created_at: now })
    .execute();
  const { course_id: courseId } = row;
  await threadFiles.send(tx, attachmentIds, {
    courseId,
    personId: reply.author_id,
    to: { thread_id: row.id, reply_id: id },
  });
  emit(threadReplied, { threadId: row.id, courseId, replyId: id });
  await notifyMentioned(step, row, { id, authorId: reply.author_id, body: reply.body });
  return id;
}
