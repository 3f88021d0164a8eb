import { z } from "zod";
import { present } from "#base/assert.ts";
import { isSameJson } from "#base/json.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { isGradedByHand, keyRefusals, requireKeys } from "#slices/question-bank/api.ts";
import { loadReview } from "../quiz/review.ts";
import { operation } from "../tables.ts";
import { answerAt, contentOf } from "./attempts.ts";
import { heldRefusals, requireHeld } from "./holder.ts";
import { columnsAfterTry } from "./key-scores.ts";
import { ownsAttempt } from "./policy.ts";
import { checkedResult, keysWanted } from "./questions.ts";
import { AnswerResult, heldFields, positionField } from "./schema.ts";

/** Uses one try on the saved answer. Checking the same answer again costs nothing. */
export const checkAnswer = operation({
  name: "quizzes.checkAnswer",
  summary: "Checks your saved answer, in a quiz that gives feedback right away.",
  kind: "command",
  priority: "high",
  input: z.strictObject({
    ...heldFields,
    position: positionField,
    sequence: z.int().optional().meta({
      description: "Of the answer to check, so that a late request can't use a try on a newer one.",
    }),
  }),
  output: AnswerResult,
  policy: ownsAttempt,
  refusals: {
    ...heldRefusals,
    ...keyRefusals,
    answer_outdated: "conflict",
    no_feedback_yet: "failed_precondition",
    nothing_to_check: "failed_precondition",
  },
  async handle(context) {
    const { input, found, tx, now } = context;
    await requireHeld(tx, context);
    const answer = await answerAt(tx, input);
    const content = await contentOf(tx, answer);
    const { scoring } = found.row;
    if (scoring.feedback === "deferred" || isGradedByHand(content.type))
      throw new Refusal("no_feedback_yet", "This question is graded after you submit the quiz.");
    if (answer.response === null) throw new Refusal("nothing_to_check", "Answer the question first.");
    if ((input.sequence ?? answer.sequence) !== answer.sequence)
      throw new Refusal("answer_outdated", "The answer has changed. Check it again.", { kind: "conflict" });
    const keys = await requireKeys({ ...context, database: tx }, await keysWanted(tx, found));
    // After the last try, `saveAnswer` keeps the response as it is, so no more can be added.
    const columns = isSameJson(answer.tries.at(-1), answer.response) ? null : columnsAfterTry(answer);
    if (columns !== null)
      await tx
        .updateTable("quiz_answers")
        .set(columns)
        .where("attempt_id", "=", answer.attempt_id)
        .where("id", "=", answer.id)
        .execute();
    const { solutions } = await loadReview(tx, found.parent, now);
    return present(
      checkedResult({ ...answer, ...columns }, content, { scoring, keys, showsSolution: solutions }),
      "it has a try",
    );
  },
});
