import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { requireNotHidden } from "../edits.ts";
import { threadChanged } from "../events.ts";
import { asksOn } from "../policy.ts";
import { deletedRepliesMax, threadIdField } from "../schema.ts";
import { operation, type ThreadsTable } from "../tables.ts";
import { close, orderOf } from "../thread.ts";
import { type Db, lifeOf, separatedFrom } from "../threads.ts";
import { emptiedColumns } from "./deleted-threads.ts";
import { dropExtras, dropReply, requireUngraded } from "./drop-posts.ts";

/** What others wrote is theirs. If there is any, it stays in a closed thread without a title, text or author. */
export const deleteThread = operation({
  name: "forum.deleteThread",
  summary:
    "Permanently deletes your own question or discussion, with your replies in it. Other people's stay.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ threadId: threadIdField }),
  output: z.object({}),
  policy: asksOn,
  refusals: {
    thread_hidden: "failed_precondition",
    graded_discussion: "failed_precondition",
    too_many_replies: "failed_precondition",
  },
  async handle(context) {
    const { tx, now, emit } = context;
    const { row, courseId } = context.found;
    requireNotHidden(row.visibility_before_hiding !== null);
    await requireUngraded(context, row);
    const ownIds = await ownReplyIds(tx, row);
    for (const replyId of ownIds) await dropReply(context, row, replyId);
    await dropExtras(context, row, null);
    for (const table of ["same_questions", "thread_answering"] as const)
      await tx.deleteFrom(table).where("thread_id", "=", row.id).execute();

    const remaining = row.reply_count - ownIds.length;
    // Questions that were merged into it and still need an answer must not disappear with it.
    if (row.state === "open" || remaining === 0)
      await tx
        .updateTable("threads")
        .set(separatedFrom(row.id, now))
        .where("merged_into", "=", row.id)
        .execute();
    if (remaining === 0) await tx.deleteFrom("threads").where("id", "=", row.id).execute();
    else {
      const life = close(lifeOf(row));
      await tx
        .updateTable("threads")
        .set({
          ...emptiedColumns(row, "Deleted thread"),
          ...(row.merged_into !== null && separatedFrom(row.merged_into, now)),
          ...(row.pinned_at !== null && { pinned_at: null }),
          ...orderOf(life, row.updated_at),
          state: life.state,
          waiting_since: life.waitingSince,
          reply_count: remaining,
          same_count: 0,
        })
        .where("id", "=", row.id)
        .execute();
    }
    emit(threadChanged, { threadId: row.id, courseId });
    return {};
  },
});

/** The ids of the thread author's own replies. Refuses if there are too many to delete in one command. */
async function ownReplyIds(db: Db, row: ThreadsTable): Promise<string[]> {
  const replies = await db
    .selectFrom("replies")
    .select("id")
    .where("thread_id", "=", row.id)
    .where("author_id", "=", row.asker_id)
    .limit(deletedRepliesMax + 1)
    .execute();
  if (replies.length > deletedRepliesMax)
    throw new Refusal(
      "too_many_replies",
      `You have more than ${deletedRepliesMax} replies in this thread. Delete some of them first.`,
    );
  return replies.map(({ id }) => id);
}
