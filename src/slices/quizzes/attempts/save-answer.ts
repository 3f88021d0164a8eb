import { z } from "zod";
import { isSameJson } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { preparedForRow } from "#kernel/declare/prepared.ts";
import type { Step } from "#kernel/declare/step.ts";
import { removedFilesMax } from "#shared/questions/removed-files.ts";
import { withoutLanguage } from "#shared/questions/same-response.ts";
import { ItemResponse, isBlank, responseProblem } from "#slices/question-bank/api.ts";
import { admitDevice } from "../exams/device.ts";
import { rescore } from "../results/rescore.ts";
import type { KeyScores } from "../stored-values.ts";
import { operation, type QuizAnswersTable, type QuizzesTable, type QuizzesTables } from "../tables.ts";
import { answerFiles, nameWaitingFiles } from "./answer-files.ts";
import { answerAt, contentOf } from "./attempts.ts";
import { heldRefusals, holderOf, requireInTime } from "./holder.ts";
import { scoresAfterSaving } from "./key-scores.ts";
import { ownsAttempt } from "./policy.ts";
import { checkedResult } from "./questions.ts";
import { certaintyField, heldFields, positionField } from "./schema.ts";
import { isUnscored, scoreAttemptJob } from "./unscored-answers.ts";

type Saved = Pick<
  QuizAnswersTable,
  "position" | "attempt_id" | "response" | "certainty" | "flagged" | "sequence" | "saved_at"
>;

/** An essay is saved every few seconds. The audit trail only gets an answer's first save in each of these periods. */
const auditPeriodOf = (at: number) => Math.floor(at / (5 * minuteMs));

/** The update names every column of one index. Otherwise PostgreSQL reads all answers of the attempt, and locks their neighbors too. */
const save = preparedForRow<QuizzesTables, Saved & { key_scores: KeyScores }>()(
  (db, { position, attempt_id, ...columns }) =>
    db
      .updateTable("quiz_answers")
      .set(columns)
      .where("attempt_id", "=", attempt_id)
      .where("position", "=", position),
);

/** Saves one answer. It changes one row, which no live page reads, and says nothing about the score. */
export const saveAnswer = operation({
  name: "quizzes.saveAnswer",
  summary: "Saves your answer to one question. It's safe to send again.",
  kind: "command",
  hasDeadline: true,
  input: z.strictObject({
    ...heldFields,
    position: positionField,
    sequence: z
      .int()
      .min(1)
      .max(2 ** 48)
      .meta({
        description: "Higher for each change of this answer, so that a late retry can't replace a newer one.",
      }),
    response: ItemResponse.nullable().meta({
      description:
        "The whole answer, also if only the flag changes. Null clears it, and over gRPC so does leaving it out.",
    }),
    certainty: certaintyField.default(null),
    isFlagged: z.boolean().default(false).meta({ description: "A reminder to come back to it." }),
    removedFileIds: z.array(z.string().max(40)).max(removedFilesMax).default([]).meta({
      description: "Uploads that you don't want after all. Any other may still count when the time is up.",
    }),
  }),
  output: z.object({ savedAt: z.int().meta({ description: "Milliseconds UTC." }) }),
  policy: ownsAttempt,
  refusals: { ...heldRefusals, answer_outdated: "conflict", answer_checked: "failed_precondition" },
  async handle(context) {
    const {
      input,
      found: { row: attempt },
      actor,
      tx,
      now,
    } = context;
    const answer = await answerAt(tx, input);
    if (auditPeriodOf(answer.saved_at ?? 0) === auditPeriodOf(now)) context.skipAudit();
    const { scoring } = attempt;
    const isUnchanged = isSameJson(withoutLanguage(input.response), withoutLanguage(answer.response));
    const { response } = isUnchanged ? answer : input;
    const next: Saved = {
      position: answer.position,
      attempt_id: answer.attempt_id,
      response: response === null || isBlank(response) ? null : response,
      certainty: scoring.asksCertainty ? (input.certainty as Saved["certainty"]) : null,
      flagged: input.isFlagged,
      sequence: input.sequence,
      saved_at: now,
    };
    const keeps = (...columns: (keyof Saved)[]) =>
      columns.every((column) => isSameJson(next[column], answer[column]));
    // A retry learns that its answer counts, even if the time is up by now.
    if (
      keeps("sequence", "response", "certainty", "flagged") &&
      attempt.holder === holderOf(actor, input.tab)
    )
      return { savedAt: answer.saved_at ?? now };

    const wasOvertaken = await requireInTime(tx, await admitDevice(context), answer);
    if (next.sequence <= answer.sequence)
      throw new Refusal("answer_outdated", "A newer answer to this question is already saved.", {
        kind: "conflict",
      });
    const content = await contentOf(tx, answer);
    const checked = checkedResult(answer, content, { scoring });
    if (checked?.triesLeft === 0 && !keeps("response"))
      throw new Refusal("answer_checked", "This answer has been checked, so you can't change it.");
    if (checked !== null && !keeps("certainty"))
      throw new Refusal("answer_checked", "You can't change how sure you are after checking an answer.");
    const problem = response && responseProblem(content, response);
    if (problem !== null) throw invalidField("response", problem);
    if (content.type === "file_upload") {
      // At the deadline, the server may have added a file to the answer that the page didn't know about yet. That file must not
      // be deleted.
      const replaced = wasOvertaken ? [] : (answer.response?.fileIds ?? []);
      await keepFiles(context, answer, response?.fileIds ?? [], [...input.removedFileIds, ...replaced]);
    }
    const kept = isUnchanged ? answer.key_scores : null;
    await save(tx, { ...next, key_scores: kept ?? scoresAfterSaving({ ...answer, ...next }, content) });
    if (wasOvertaken) await scoreAgain(context, context.found.parent, answer);
    return { savedAt: now };
  },
});

/** Mathematics is scored by the job. */
async function scoreAgain(
  step: Step<QuizzesTables>,
  quiz: QuizzesTable,
  answer: QuizAnswersTable,
): Promise<void> {
  const { attempt_id: attemptId, position } = answer;
  await nameWaitingFiles(step.tx, attemptId);
  await rescore(step, quiz, answer);
  if (isUnscored(await answerAt(step.tx, { attemptId, position })))
    await step.enqueue(scoreAttemptJob, { attemptId }, { courseId: quiz.course_id });
}

/** Checks that these files were uploaded for the answer, and deletes the unwanted ones that aren't among them. */
async function keepFiles(
  step: Step<QuizzesTables>,
  answer: QuizAnswersTable,
  fileIds: readonly string[],
  unwantedIds: readonly string[],
): Promise<void> {
  const files = await answerFiles.list(step.tx, { attempt_id: answer.attempt_id, answer_id: answer.id });
  if (files.filter(({ id }) => fileIds.includes(id)).length !== fileIds.length)
    throw invalidField("response", "One of these files doesn't belong to this question. Upload it again.");
  await answerFiles.remove(
    step,
    files.filter(({ id }) => unwantedIds.includes(id) && !fileIds.includes(id)),
  );
}
