import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { asksTheSame } from "./policy.ts";
import { sameQuestionsMax, ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadDetailOf } from "./thread-detail.ts";

/** Says "me too" to a classmate's question or undoes that. People who do are notified of answers. */
export const askSameQuestion = operation({
  name: "forum.askSameQuestion",
  summary: "Marks a classmate's question as yours too, so that you're notified of answers, or undoes this.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ threadId: threadIdField, same: z.boolean().default(true) }),
  output: ThreadDetail,
  policy: asksTheSame,
  refusals: { too_many_sames: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    const { personId } = personOf(actor);
    const known = await tx
      .selectFrom("same_questions")
      .select("added_at")
      .where("thread_id", "=", row.id)
      .where("person_id", "=", personId)
      .executeTakeFirst();
    if ((known !== undefined) === input.same) return threadDetailOf(tx, row, actor, now);
    if (input.same && row.same_count >= sameQuestionsMax)
      throw new Refusal(
        "too_many_sames",
        `${sameQuestionsMax} people already have this question, which is the maximum. Check back here for the answer.`,
      );
    if (input.same)
      await tx
        .insertInto("same_questions")
        .values({ thread_id: row.id, person_id: personId, added_at: now })
        .execute();
    else
      await tx
        .deleteFrom("same_questions")
        .where("thread_id", "=", row.id)
        .where("person_id", "=", personId)
        .execute();
    const same_count = row.same_count + (input.same ? 1 : -1);
    await tx.updateTable("threads").set({ same_count }).where("id", "=", row.id).execute();
    return threadDetailOf(tx, { ...row, same_count }, actor, now);
  },
});
