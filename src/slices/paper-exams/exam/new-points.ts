/** What happens to grades at once when questions get other points. `settlePaper` scales them afterward, unless they're kept. */

import { Refusal } from "#kernel/declare/errors.ts";
import { fromHundredths, scaleBetween, scaleDeductions } from "#slices/grading/api.ts";
import { scaledAnswer } from "../papers/scaled-answer.ts";
import { writeAnswer } from "../papers/settle.ts";
import type { ExamRow, QuestionRow, Writing } from "../tables.ts";

interface NewPoints {
  readonly exam: ExamRow;
  readonly by: string;
  readonly hundredthsMax: number;
  readonly scalesGrades: boolean;
}

/** Call it for each question that was there before. With 0 points, there are none to keep. */
export async function changePoints(
  step: Writing,
  earlier: QuestionRow,
  { exam, by, hundredthsMax, scalesGrades }: NewPoints,
): Promise<void> {
  if (earlier.hundredths_max === hundredthsMax) return;
  if (!scalesGrades && hundredthsMax > 0) await keepPoints(step, earlier, hundredthsMax);
  const scaled = scalesGrades ? scaleBetween(earlier.hundredths_max, hundredthsMax) : null;
  if (scaled !== null) await scaleDeductions({ ...step, by }, { activity: exam, partId: earlier.id }, scaled);
  // Graders who have an answer open must not save points out of the old maximum.
  await step.tx
    .updateTable("paper_answers")
    .set((row) => ({ version: row("version", "+", 1) }))
    .where("question_id", "=", earlier.id)
    .execute();
}

/** Only for what people have graded. Boxes that were read automatically are all or nothing. */
async function keepPoints(step: Writing, earlier: QuestionRow, hundredths_max: number): Promise<void> {
  const graded = step.tx
    .selectFrom("paper_answers")
    .selectAll()
    .where("question_id", "=", earlier.id)
    .where("graded_by", "is not", null);
  // An earlier change may not have reached every paper yet.
  for (const answer of await graded.where("hundredths_max", "!=", earlier.hundredths_max).execute())
    await writeAnswer(step, answer, scaledAnswer(answer, earlier.hundredths_max), null);
  const above = await graded
    .where("hundredths", ">", hundredths_max)
    .orderBy("hundredths", "desc")
    .limit(1)
    .executeTakeFirst();
  if (above !== undefined)
    throw new Refusal(
      "points_below_grade",
      `Someone already has ${fromHundredths(above.hundredths ?? 0)} points for question ${earlier.label}. Scale the grades, or change that one first.`,
    );
  await step.tx
    .updateTable("paper_answers")
    .set(({ fn }) => ({
      start_hundredths: fn.coalesce("start_hundredths", "hundredths_max"),
      hundredths_max,
      exact_shares: null,
    }))
    .where("question_id", "=", earlier.id)
    .where("graded_by", "is not", null)
    .execute();
}
