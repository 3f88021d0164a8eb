import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { commentLengthMax, commentsMax, GradingComment } from "../grading/grading-schema.ts";
import { operation } from "../tables.ts";

/** Saves a comment to use again in any course. */
export const saveGradingComment = operation({
  name: "assignments.saveGradingComment",
  summary: "Saves a comment to reuse when you grade.",
  kind: "command",
  input: z.strictObject({
    text: z
      .string()
      .trim()
      .min(1)
      .max(commentLengthMax)
      .meta({ description: "The comment, in plain text or Markdown." }),
  }),
  output: GradingComment,
  policy: signedIn,
  refusals: { comments_full: "failed_precondition" },
  async handle({ input, actor, tx, now, newId }) {
    const { personId } = personOf(actor);
    const rows = await tx
      .selectFrom("grading_comments")
      .selectAll()
      .where("owner_id", "=", personId)
      .execute();
    const same = rows.find(({ text }) => text === input.text);
    if (same !== undefined) return { commentId: same.id, text: same.text };
    if (rows.length >= commentsMax)
      throw new Refusal(
        "comments_full",
        `You have ${commentsMax} saved comments, which is the maximum. Delete one first.`,
      );
    const row = { id: newId(), owner_id: personId, text: input.text, created_at: now };
    await tx.insertInto("grading_comments").values(row).execute();
    return { commentId: row.id, text: row.text };
  },
});
