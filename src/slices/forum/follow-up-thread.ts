import { z } from "zod";
import { threadFollowedUp } from "./events.ts";
import { followsUp } from "./policy.ts";
import { insertReply } from "./posting.ts";
import { attachmentIdsField, bodyField, replyIdField, ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { followUp } from "./thread.ts";
import { threadDetailOf } from "./thread-detail.ts";
import { askerFacts, lifeOf, moveThread, separatedFrom } from "./threads.ts";

/**
 * Adds a follow-up and reopens the question, even if it was closed. A merged question becomes independent again and
 * keeps the answers so far.
 */
export const followUpThread = operation({
  name: "forum.followUpThread",
  summary: "Adds a follow-up to your own question and reopens it.",
  kind: "command",
  input: z.strictObject({
    threadId: threadIdField,
    body: bodyField,
    attachmentIds: attachmentIdsField,
    replyTo: replyIdField.optional().meta({ description: "The answer that you're responding to." }),
  }),
  output: ThreadDetail,
  policy: followsUp,
  audience: ({ found }) => found.row.visibility,
  refusals: { too_many_replies: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, emit } = context;
    const { row, courseId } = context.found;
    const reply = {
      author_id: row.asker_id,
      author_role: "asker",
      kind: "follow_up",
      body: input.body,
      reply_to: input.replyTo ?? null,
      anonymous: null,
    } as const;
    const replyId = await insertReply(context, row, reply, input.attachmentIds);
    const parted = row.merged_into === null ? {} : separatedFrom(row.merged_into, now);
    if (row.merged_into !== null)
      await tx.updateTable("threads").set(parted).where("id", "=", row.id).execute();
    const moved = await moveThread(
      tx,
      { ...row, ...parted },
      { life: followUp(lifeOf(row), now), now, replies: 1 },
    );
    emit(threadFollowedUp, { ...askerFacts(row), courseId, replyId });
    return threadDetailOf(tx, moved, actor, now, { replyId });
  },
});
