import { z } from "zod";
import { requireNotHidden } from "../edits.ts";
import { wroteReply } from "../policy.ts";
import { replyIdField } from "../schema.ts";
import { operation, type RepliesTable, type ThreadsTable } from "../tables.ts";
import { answer, reopen } from "../thread.ts";
import { type Db, lifeOf, moveThread } from "../threads.ts";
import { dropReply, requireUngraded } from "./drop-posts.ts";

/**
 * Replies to it stay, without the quotation. A question that loses its answer is open again, and one that loses its
 * follow-up is answered again. It also works in a closed thread.
 */
export const deleteReply = operation({
  name: "forum.deleteReply",
  summary: "Permanently deletes your own answer, follow-up or reply, with its files and earlier versions.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ replyId: replyIdField }),
  output: z.object({}),
  policy: wroteReply,
  refusals: { thread_hidden: "failed_precondition", graded_discussion: "failed_precondition" },
  async handle(context) {
    const { tx, now } = context;
    const { row: reply, parent: row } = context.found;
    requireNotHidden(reply.hidden_at !== null);
    if (reply.author_role !== "staff") await requireUngraded(context, row);
    const wasDeciding = followsItsReplies(row) && (await decidingReply(tx, row))?.id === reply.id;
    await dropReply(context, row, reply.id);
    if (wasDeciding) {
      const isAnswered = (await decidingReply(tx, row))?.kind === "answer";
      const life = isAnswered ? answer(lifeOf(row)) : reopen(lifeOf(row), now);
      await moveThread(tx, row, { life, now, replies: -1 });
    } else
      await tx
        .updateTable("threads")
        .set({ reply_count: row.reply_count - 1 })
        .where("id", "=", row.id)
        .execute();
    return {};
  },
});

function followsItsReplies(row: ThreadsTable): boolean {
  return row.kind !== "discussion" && row.state !== "closed" && row.merged_into === null;
}

/** The latest reply that answered the question or reopened it. */
function decidingReply(db: Db, row: ThreadsTable): Promise<Pick<RepliesTable, "id" | "kind"> | undefined> {
  return db
    .selectFrom("replies")
    .select(["id", "kind"])
    .where("thread_id", "=", row.id)
    .where((each) =>
      each.or([
        each("kind", "=", "follow_up"),
        each("author_role", "=", "staff"),
        each("endorsed_by", "is not", null),
      ]),
    )
    .orderBy((each) => each.fn.coalesce("endorsed_at", "created_at"), "desc")
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
}
