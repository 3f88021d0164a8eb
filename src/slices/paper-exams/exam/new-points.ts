/** What happens to grades at once when questions get other points. `settlePaper` scales them afterward, unless they're kept. */

import { Refusal } from "#kernel/declare/errors.ts";
import { isScalable } from "#shared/grade-totals/scaling.ts";
import {
  fromHundredths,
  keepQuestionPoints,
  scaleDeductions,
  scoresOfQuestion,
} from "#slices/grading/api.ts";
import { writeAnswer } from "../grading/scores.ts";
import { scaledAnswer } from "../papers/scaled-answer.ts";
import type { ExamRow, QuestionRow, Writing } from "../tables.ts";

interface NewPoints {
  readonly exam: ExamRow;
  readonly by: string;
  readonly hundredthsMax: number;
  readonly scalesGrades: boolean;
}

/**
 * Handles a question's new maximum. Call it for each question that existed before. If the question is worth 0 points, there are
 * no points to keep.
 */
export async function changePoints(
  step: Writing,
  earlier: QuestionRow,
  { exam, by, hundredthsMax, scalesGrades }: NewPoints,
): Promise<void> {
  if (earlier.hundredths_max === hundredthsMax) return;
  if (!scalesGrades && hundredthsMax > 0) await keepPoints(step, earlier, hundredthsMax);
  const maxima = [earlier.hundredths_max, hundredthsMax] as const;
  if (scalesGrades && isScalable(maxima))
    await scaleDeductions({ ...step, by }, { activity: exam, partId: earlier.id }, maxima);
  // Graders who have an answer open must not save points out of the old maximum.
  await step.tx
    .updateTable("paper_answers")
    .set((row) => ({ version: row("version", "+", 1) }))
    .where("question_id", "=", earlier.id)
    .execute();
}

/**
 * Keeps the points of answers that people have graded. Automatically read boxes need no such step, because they get all points or
 * none.
 */
async function keepPoints(step: Writing, earlier: QuestionRow, hundredths_max: number): Promise<void> {
  const scores = await scoresOfQuestion(step.tx, earlier.exam_id, earlier.id);
  const answers = await step.tx
    .selectFrom("paper_answers")
    .selectAll()
    .where("question_id", "=", earlier.id)
    .execute();
  let most = 0;
  for (const answer of answers) {
    let score = scores.get(answer.paper_id);
    if (score === undefined) continue;
    // An earlier change may not have reached every paper yet.
    if (score.hundredths_max !== earlier.hundredths_max) {
      score = scaledAnswer(score, earlier.hundredths_max);
      await writeAnswer(step, answer, { score, kind: "scaled" });
    }
    most = Math.max(most, score.hundredths);
  }
  if (most > hundredths_max)
    throw new Refusal(
      "points_below_grade",
      `Someone already has ${fromHundredths(most)} points for question ${earlier.label}. Scale the grades, or change that one first.`,
    );
  await keepQuestionPoints(step.tx, earlier.exam_id, earlier.id, hundredths_max);
  await step.tx
    .updateTable("paper_answers")
    .set({ hundredths_max })
    .where("question_id", "=", earlier.id)
    .where("paper_id", "in", ["", ...scores.keys()])
    .execute();
}
