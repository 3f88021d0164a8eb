/** The only place that stores a person's grade for an answer, whether they typed it or accepted a proposal. */

import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { requireVersion } from "#slices/courses/api.ts";
import {
  type AnswerChange,
  type AnswerScore,
  applyDeductions,
  ChosenLevelInput,
  criteriaMax,
  deduct,
  deductionIdsField,
  hasTwoDecimals,
  requireNotOwn,
  saveAnswerScore,
  scoreOfAnswer,
  startOfAnswer,
} from "#slices/grading/api.ts";
import { criteriaOf } from "#slices/question-bank/api.ts";
import { placeOf } from "../attempts/attempts.ts";
import type { QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { requireAsked } from "./answers.ts";
import { rescore } from "./rescore.ts";

export const AnswerGradeInput = z.strictObject({
  version: z.int().min(0).meta({ description: "The version of the grade that you saw. 0 if it had none." }),
  points: z
    .number()
    .min(0)
    .refine(hasTwoDecimals, "Use at most two decimals.")
    .nullable()
    .default(null)
    .meta({ description: "Without points, levels or deductions, the answer is scored by the key again." }),
  levels: z
    .array(ChosenLevelInput)
    .max(criteriaMax)
    .default([])
    .meta({ description: "Instead of points: a level for each criterion of the question's newest rubric." }),
  comment: z.string().max(20_000).default("").meta({ description: "For the student, in Markdown." }),
  deductionIds: deductionIdsField,
});
type Given = z.output<typeof AnswerGradeInput>;

/** The refusals of `writeAnswerGrade`, for operations that call it. */
export const answerGradeRefusals = {
  stale_version: "conflict",
  attempt_open: "failed_precondition",
} as const;

/**
 * Stores the grade with its history, and scores the attempt again. The caller's policy has found that `by` teaches the
 * course. Changes about five rows, and returns the grade's new version.
 */
export async function writeAnswerGrade(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId" | "emit">,
  { quiz, answer, by, ...given }: Given & { quiz: QuizzesTable; answer: QuizAnswersTable; by: string },
): Promise<number> {
  const { tx, now } = step;
  const version = answer.grade_version;
  requireNotOwn(answer, by);
  const attempt = await tx
    .selectFrom("quiz_attempts")
    .select("submitted_at")
    .where("id", "=", answer.attempt_id)
    .executeTakeFirst();
  if (attempt?.submitted_at == null)
    throw new Refusal("attempt_open", "You can grade this answer once the attempt is submitted.");
  const earlier = await scoreOfAnswer(tx, placeOf(answer));
  const latest = { version, updated_by: earlier?.graded_by ?? "", updated_at: earlier?.graded_at ?? now };
  await requireVersion(tx, "this grade", latest, given.version);
  const { content } = await requireAsked(tx, quiz, answer.item_id);
  const applied = await applyDeductions(tx, { activity: quiz, partId: answer.item_id }, given.deductionIds);
  const { points_max_hundredths: max } = answer;
  const { start, chosen_levels } = startOfAnswer(given, criteriaOf(content), max);
  const hasPoints = start !== null || applied.length > 0;
  const score: AnswerScore = {
    ...commentOnly(answer),
    ...(hasPoints && { source: "grader", ...deduct(start ?? max, applied), chosen_levels }),
    ...{ feedback: given.comment, graded_by: by, graded_at: now },
  };
  await putScore(step, answer, score, { kind: "graded", changed_by: by });
  await rescore(step, quiz, answer);
  return version + 1;
}

/** Changes only the comment, so that the points stay even if the rubric has changed. */
export async function writeAnswerComment(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId">,
  { answer, by, comment }: { answer: QuizAnswersTable; by: string; comment: string },
): Promise<void> {
  requireNotOwn(answer, by);
  const earlier = (await scoreOfAnswer(step.tx, placeOf(answer))) ?? commentOnly(answer);
  const score = { ...earlier, feedback: comment, graded_by: by, graded_at: step.now };
  await putScore(step, answer, score, { kind: "graded", changed_by: by });
}

/** A score that leaves the points to the key. */
const commentOnly = ({ points_max_hundredths: hundredths_max }: QuizAnswersTable) =>
  ({
    source: "comment",
    hundredths: 0,
    hundredths_max,
    deductions: null,
    chosen_levels: null,
    exact_shares: null,
  }) as const;

/** Stores a score, and its copy in the answer's row. If its points have changed, call `rescore` afterward. */
export async function putScore(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId">,
  answer: QuizAnswersTable,
  score: AnswerScore,
  change: Pick<AnswerChange, "kind" | "changed_by">,
): Promise<void> {
  const hundredths = score.source === "grader" ? score.hundredths : null;
  const version = answer.grade_version + 1;
  await saveAnswerScore(step, placeOf(answer), score, { ...change, version, hundredths });
  await step.tx
    .updateTable("quiz_answers")
    .set({ manual_hundredths: hundredths, graded_at: score.graded_at, grade_version: version })
    .where("attempt_id", "=", answer.attempt_id)
    .where("id", "=", answer.id)
    .execute();
}
