import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { signerOf, textRefusals } from "#slices/assignments/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { submitReplies } from "../discussions/graded-replies.ts";
import { editRefusals, keepRevision, requireEditable, requireNotHidden } from "../edits.ts";
import { threadChanged } from "../events.ts";
import { wroteReply } from "../policy.ts";
import { notifyMentioned } from "../posting.ts";
import { bodyField, replyIdField, ThreadDetail } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadDetailOf } from "../thread-detail.ts";

/** Changes your answer or follow-up. Removes an endorsement, because it was for the earlier text. */
export const editReply = operation({
  name: "forum.editReply",
  summary: "Edits your own answer or follow-up. The old text is kept.",
  kind: "command",
  input: z.strictObject({ replyId: replyIdField, version: versionField("the answer"), body: bodyField }),
  output: ThreadDetail,
  policy: wroteReply,
  audience: ({ found }) => found.parent.visibility,
  refusals: { ...textRefusals, ...editRefusals, thread_closed: "failed_precondition" },
  prepare: async ({ services }) => ({ sign: signerOf(services) }),
  async handle(context) {
    const { input, actor, tx, now, newId, emit } = context;
    const { row: reply, parent: row } = context.found;
    requireNotHidden(reply.hidden_at !== null);
    requireEditable(reply.version, input.version);
    if (row.state === "closed")
      throw new Refusal("thread_closed", "This question is closed. Reopen it first.");
    await keepRevision(tx, {
      id: newId(),
      thread_id: row.id,
      reply_id: reply.id,
      title: null,
      body: reply.body,
      written_by: reply.author_id,
      replaced_at: now,
    });
    await tx
      .updateTable("replies")
      .set({
        body: input.body,
        version: reply.version + 1,
        edited_at: now,
        endorsed_by: null,
        endorsed_at: null,
      })
      .where("id", "=", reply.id)
      .execute();
    emit(threadChanged, { threadId: row.id, courseId: row.course_id, replyId: reply.id });
    await notifyMentioned(context, row, {
      id: reply.id,
      authorId: reply.author_id,
      body: input.body,
      before: reply.body,
    });
    await submitReplies(context, row);
    return threadDetailOf(tx, row, actor, now, { replyId: reply.id });
  },
});
