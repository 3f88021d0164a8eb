import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { isStaffOfThread } from "../policy.ts";
import { ThreadDetail, threadIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadDetailOf } from "../thread-detail.ts";

/**
 * Tells colleagues that you're writing an answer, so that no one else writes the same. Ends after a few minutes, or
 * when you send or discard the answer.
 */
export const announceAnswering = operation({
  name: "forum.announceAnswering",
  summary: "Tells others who teach the course that you're writing an answer, or that you've stopped.",
  kind: "command",
  input: z.strictObject({ threadId: threadIdField, answering: z.boolean().default(true) }),
  output: ThreadDetail,
  policy: isStaffOfThread,
  async handle({ input, found: { row }, actor, tx, now }) {
    const key = { thread_id: row.id, person_id: changedBy(actor) };
    if (input.answering)
      await tx
        .insertInto("thread_answering")
        .values({ ...key, since: now })
        .onConflict((conflict) => conflict.columns(["thread_id", "person_id"]).doUpdateSet({ since: now }))
        .execute();
    else
      await tx
        .deleteFrom("thread_answering")
        .where("thread_id", "=", key.thread_id)
        .where("person_id", "=", key.person_id)
        .execute();
    return threadDetailOf(tx, row, actor, now);
  },
});
