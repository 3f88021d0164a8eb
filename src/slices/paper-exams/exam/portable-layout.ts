/**
 * Checks the regions of an imported exam. If one doesn't fit, its question arrives without regions, boxes and correct boxes, but
 * keeps its points and rubric.
 */
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ArrivalStep } from "#kernel/imports/portable-part.ts";
import { setActivity } from "#slices/activities/api.ts";
import { isHomework } from "../policy.ts";
import type { ExamRow, PaperExamsTables, QuestionRow } from "../tables.ts";
import { examById } from "./exams.ts";
import { type Regions, requireFitting } from "./save-questions.ts";

type Step = ArrivalStep<PaperExamsTables>;

function fits(exam: ExamRow, regions: Partial<Regions>): boolean {
  try {
    requireFitting(exam, { questions: [], nameBox: null, numberGrid: null, ...regions });
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

/** The exam arrives without points, because each of its questions adds its own. */
export async function adaptExam({ note }: Step, exam: ExamRow): Promise<ExamRow> {
  if (exam.published && !isHomework(exam)) note("It's a draft, because it arrives without papers.");
  const name_box = fits(exam, { nameBox: exam.name_box }) ? exam.name_box : null;
  const number_grid = fits(exam, { numberGrid: exam.number_grid }) ? exam.number_grid : null;
  if (name_box !== exam.name_box || number_grid !== exam.number_grid)
    note("The region for the name or the student number doesn't fit its page. Draw it again.");
  return { ...exam, name_box, number_grid, points_max_hundredths: 0 };
}

/** Also adds the question's points to its exam's. */
export async function adaptQuestion({ tx, note }: Step, question: QuestionRow): Promise<QuestionRow> {
  const exam = present(await examById(tx, question.exam_id), "an exam is written before its questions");
  const total = exam.points_max_hundredths + question.hundredths_max;
  await setActivity(tx, exam.id, { points_max_hundredths: total });
  if (fits(exam, { questions: [question] })) return question;
  note(`Question ${question.label} arrives without regions, because they don't fit the pages.`);
  return { ...question, areas: [], boxes: [], correct: [] };
}
