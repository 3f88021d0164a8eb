import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { requireNotHidden } from "../edits.ts";
import { threadAnswered, threadChanged } from "../events.ts";
import { isStaffOfReply } from "../policy.ts";
import { endorsedMax, replyIdField, ThreadDetail } from "../schema.ts";
import { operation } from "../tables.ts";
import { endorse } from "../thread.ts";
import { endorsedRows, threadDetailOf } from "../thread-detail.ts";
import { askersOf, lifeOf, moveThread } from "../threads.ts";

/**
 * Endorses an answer, which marks the question as answered and lets the tutor cite it. Removing the endorsement doesn't
 * reopen the question. It's safe to repeat.
 */
export const endorseReply = operation({
  name: "forum.endorseReply",
  summary: "Marks an answer as correct, so that the question counts as answered, or undoes this.",
  kind: "command",
  input: z.strictObject({ replyId: replyIdField, endorsed: z.boolean().default(true) }),
  output: ThreadDetail,
  policy: isStaffOfReply,
  refusals: {
    not_a_classmates_answer: "failed_precondition",
    thread_hidden: "failed_precondition",
    too_many_endorsed: "failed_precondition",
  },
  async handle({ input, found: { row: reply, parent: row }, actor, tx, now, emit }) {
    if (reply.kind === "follow_up" || row.kind === "discussion")
      throw new Refusal("not_a_classmates_answer", "You can only endorse answers to questions.");
    requireNotHidden(reply.hidden_at !== null);
    const page = { replyId: reply.id };
    if ((reply.endorsed_by !== null) === input.endorsed) return threadDetailOf(tx, row, actor, now, page);
    if (input.endorsed && (await endorsedRows(tx, row.id)).length >= endorsedMax)
      throw new Refusal(
        "too_many_endorsed",
        `You can endorse up to ${endorsedMax} answers. Remove an endorsement first.`,
      );
    await tx
      .updateTable("replies")
      .set(
        input.endorsed
          ? { endorsed_by: changedBy(actor), endorsed_at: now }
          : { endorsed_by: null, endorsed_at: null },
      )
      .where("id", "=", reply.id)
      .execute();
    const { course_id: courseId } = row;
    if (!input.endorsed || row.state !== "open" || row.merged_into !== null) {
      emit(threadChanged, { threadId: row.id, courseId, replyId: reply.id });
      return threadDetailOf(tx, row, actor, now, page);
    }
    const moved = await moveThread(tx, row, { life: endorse(lifeOf(row)), now });
    for (const asker of await askersOf(tx, row))
      emit(threadAnswered, { ...asker, courseId, replyId: reply.id });
    return threadDetailOf(tx, moved, actor, now, page);
  },
});
