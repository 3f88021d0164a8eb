import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { requireNotHidden } from "../edits.ts";
import { queryAnswered, queryChanged } from "../events.ts";
import { teachesAnswer } from "../policy.ts";
import { askersOf, lifeOf, moveQuery } from "../queries.ts";
import { endorse } from "../query.ts";
import { answerIdField, endorsedMax, QueryThread } from "../schema.ts";
import { operation } from "../tables.ts";
import { endorsedRows, threadOf } from "../thread.ts";

/**
 * Endorses an answer, which marks the question as answered and lets the tutor cite it. Removing the endorsement doesn't
 * reopen the question. It's safe to repeat.
 */
export const endorseAnswer = operation({
  name: "queries.endorseAnswer",
  summary: "Marks an answer as correct, so that the question counts as answered, or undoes this.",
  kind: "command",
  input: z.strictObject({ answerId: answerIdField, endorsed: z.boolean().default(true) }),
  output: QueryThread,
  policy: teachesAnswer,
  refusals: {
    not_a_classmates_answer: "failed_precondition",
    query_hidden: "failed_precondition",
    too_many_endorsed: "failed_precondition",
  },
  async handle({ input, found: { row: answer, parent: row }, actor, tx, now, emit }) {
    if (answer.kind === "follow_up" || row.kind === "discussion")
      throw new Refusal("not_a_classmates_answer", "You can only endorse answers to questions.");
    requireNotHidden(answer.hidden_at != null);
    const page = { answerId: answer.id };
    if ((answer.endorsed_by !== null) === input.endorsed) return threadOf(tx, row, actor, now, page);
    if (input.endorsed && (await endorsedRows(tx, row.id)).length >= endorsedMax)
      throw new Refusal(
        "too_many_endorsed",
        `You can endorse up to ${endorsedMax} answers. Remove an endorsement first.`,
      );
    await tx
      .updateTable("answers")
      .set(
        input.endorsed
          ? { endorsed_by: changedBy(actor), endorsed_at: now }
          : { endorsed_by: null, endorsed_at: null },
      )
      .where("id", "=", answer.id)
      .execute();
    const { course_id: courseId } = row;
    if (!input.endorsed || row.state !== "open" || row.merged_into !== null) {
      emit(queryChanged, { queryId: row.id, courseId, answerId: answer.id });
      return threadOf(tx, row, actor, now, page);
    }
    const moved = await moveQuery(tx, row, { life: endorse(lifeOf(row)), now });
    for (const asker of await askersOf(tx, row))
      emit(queryAnswered, { ...asker, courseId, answerId: answer.id });
    return threadOf(tx, moved, actor, now, page);
  },
});
