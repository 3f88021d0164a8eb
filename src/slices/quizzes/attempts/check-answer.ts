import { z } from "zod";
import { present } from "#base/assert.ts";
import { isSameJson } from "#base/json.ts";
import { NeedsFacts, Refusal } from "#kernel/declare/errors.ts";
import { withoutLanguage } from "#shared/questions/same-response.ts";
import {
  askAgain,
  type ItemScore,
  isGradedByHand,
  keyRefusals,
  requireKeys,
  unclearRefusals,
} from "#slices/question-bank/api.ts";
import { admitDevice } from "../exams/device.ts";
import { loadReview } from "../quiz/review.ts";
import { operation } from "../tables.ts";
import { answerAt, contentOf } from "./attempts.ts";
import { heldRefusals, requireHeld } from "./holder.ts";
import { columnsAfterTry, keyScoresOf, type NewScores, saveScores } from "./key-scores.ts";
import { ownsAttempt } from "./policy.ts";
import { checkedResult, keysWanted } from "./questions.ts";
import { AnswerResult, heldFields, positionField } from "./schema.ts";
import { isUnscored, scoreSaved } from "./unscored-answers.ts";

const isUnread = ({ reading, parts }: ItemScore) =>
  parts.length === 0 ? !reading : parts.some((part) => part.needsPerson && !part.reading);

/** Uses one try on the saved answer. Checking the same answer again costs nothing, nor does one that can't be read. */
export const checkAnswer = operation({
  name: "quizzes.checkAnswer",
  summary: "Checks your saved answer, in a quiz that gives feedback right away.",
  kind: "command",
  hasDeadline: true,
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
    ...unclearRefusals,
    answer_outdated: "conflict",
    no_feedback_yet: "failed_precondition",
    nothing_to_check: "failed_precondition",
  },
  preparesOnDemand: true,
  async prepare({ input, read }): Promise<NewScores | null | undefined> {
    const answer = await read((db) => answerAt(db, input));
    const columns = await scoreSaved(read, answer);
    return columns && { answer, columns };
  },
  async handle(context) {
    const { input, found, facts, tx, now } = context;
    await requireHeld(tx, await admitDevice(context));
    if (facts) await saveScores(tx, facts);
    const answer = await answerAt(tx, input);
    const content = await contentOf(tx, answer);
    const { scoring } = found.row;
    if (scoring.feedback === "deferred" || isGradedByHand(content.type))
      throw new Refusal("no_feedback_yet", "This question is graded after you submit the quiz.");
    if (answer.response === null) throw new Refusal("nothing_to_check", "Answer the question first.");
    if (isUnscored(answer) && facts === undefined) throw new NeedsFacts();
    if (isUnscored(answer) || (input.sequence ?? answer.sequence) !== answer.sequence)
      throw new Refusal("answer_outdated", "The answer has changed. Check it again.", { kind: "conflict" });
    const keys = await requireKeys({ ...context, database: tx }, await keysWanted(tx, found));
    // After the last try, `saveAnswer` keeps the response as it is, so no more can be added.
    const isRepeated = isSameJson(withoutLanguage(answer.tries.at(-1)), withoutLanguage(answer.response));
    const { saved } = keyScoresOf(answer);
    // An answer that the key can't decide is often nearly right, so in a graded quiz it uses up a try. Only an unreadable one is free.
    if (!isRepeated && saved?.fraction === null && (!found.parent.graded || isUnread(saved)))
      throw askAgain(found.parent.graded ? {} : saved);
    const columns = isRepeated ? null : columnsAfterTry(answer);
    if (columns !== null)
      await tx
        .updateTable("quiz_answers")
        .set(columns)
        .where("attempt_id", "=", answer.attempt_id)
        .where("id", "=", answer.id)
        .execute();
    const { solutions } = await loadReview({ database: tx, slices: context.slices, now }, found.parent);
    return present(
      checkedResult({ ...answer, ...columns }, content, { scoring, keys, showsSolution: solutions }),
      "it has a try",
    );
  },
});
