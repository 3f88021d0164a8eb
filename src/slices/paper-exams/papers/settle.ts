/** Keeps a paper in line with its pages, its answers and the questions. Every change to one of those ends with `settlePaper`. */

import { present } from "#base/assert.ts";
import { isSameJson } from "#base/json.ts";
import { workRearranged } from "#contributions/gradable.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { announceRelease, dropAnswerScores, dropRequests, loadAnswerScores } from "#slices/grading/api.ts";
import { paperChanged } from "../events.ts";
import { examById, questionsOf } from "../exam/exams.ts";
import { ofOwner, paperFiles } from "../files.ts";
import { placeOf, writeAnswer } from "../grading/scores.ts";
import { isHomework } from "../policy.ts";
import type { AnswerRow, Db, PageRow, PaperRow, QuestionRow, Writing } from "../tables.ts";
import { automaticPoints } from "./automatic-points.ts";
import { paperEventData } from "./hidden-names.ts";
import {
  isIncomplete,
  isPlaced,
  pagesOfPaper,
  paperById,
  paperFacts,
  papersWithUnreadFiles,
  setPaper,
} from "./papers.ts";
import { scaledAnswer } from "./scaled-answer.ts";

/** Whether a page shows some of the answer to a question. */
export const showsAnswer = (page: PageRow, question: QuestionRow) =>
  page.question_ids.includes(question.id) || question.areas.some((area) => area.page === page.number);

export function answersOf(db: Db, { id }: Pick<PaperRow, "id">): Promise<AnswerRow[]> {
  return db.selectFrom("paper_answers").selectAll().where("paper_id", "=", id).execute();
}

const ungraded = { hundredths: null, notes: [] } satisfies Partial<AnswerRow>;

/** Hides a returned paper from its student until it's returned again. */
async function takeBack({ tx, emit }: Writing, paper: PaperRow): Promise<void> {
  if (paper.returned_at === null) return;
  await setPaper(tx, paper, { returned_at: null });
  announceRelease(emit, "hide", { courseId: paper.course_id, activityId: paper.exam_id });
  if (paper.student_id !== null)
    emit(
      paperChanged,
      await paperEventData(tx, { examId: paper.exam_id, workId: paper.id, studentId: paper.student_id }),
    );
}

/**
 * Announces that a paper's pages have changed. What a model read from them was stored as this student's work, and may now be
 * someone else's.
 */
function announceRearranged({ emit }: Writing, { student_id, course_id, exam_id }: PaperRow): void {
  if (student_id !== null) emit(workRearranged, { courseId: course_id, workId: exam_id });
}

/** Takes a paper from its student, with their regrade requests, which quote it. The caller settles it. */
export async function unmatch(step: Writing, paper: PaperRow): Promise<void> {
  if (paper.student_id === null) return;
  await takeBack(step, paper);
  announceRearranged(step, paper);
  await dropRequests(step.tx, { work_id: paper.id });
  await setPaper(step.tx, paper, { student_id: null });
  await recordFacts(step.tx, paperFacts, paper.exam_id, [paper.student_id]);
}

/**
 * Call it when a page joins or leaves a paper. The questions on that page need grading again, because their grades were given for
 * different pages.
 */
export async function reopenAnswers(step: Writing, paperId: string, page: PageRow): Promise<void> {
  const paper = present(await paperById(step.tx, paperId), "a page's paper exists");
  await takeBack(step, paper);
  announceRearranged(step, paper);
  const graded = (await answersOf(step.tx, paper)).filter(({ hundredths }) => hundredths !== null);
  if (graded.length === 0) return;
  const shown = (await questionsOf(step.tx, { id: paper.exam_id })).filter((question) =>
    showsAnswer(page, question),
  );
  for (const answer of graded)
    if (shown.some(({ id }) => id === answer.question_id))
      await writeAnswer(step, answer, { score: null, columns: ungraded });
}

/** A paper only has points once all its questions have. */
export function totalOf(points: readonly (number | null)[]): number | null {
  if (points.length === 0 || points.includes(null)) return null;
  return points.reduce<number>((sum, each) => sum + (each ?? 0), 0);
}

/** Adds, updates and removes answers. Returns the points of each question, or null where there are none. */
async function settleAnswers(
  step: Writing,
  paper: PaperRow,
  pages: readonly PageRow[],
): Promise<(number | null)[]> {
  const { tx, newId } = step;
  const stale = new Map((await answersOf(tx, paper)).map((row) => [row.question_id, row]));
  const scoreOf = await loadAnswerScores(tx, [paper.id]);
  const points: (number | null)[] = [];
  for (const question of await questionsOf(tx, { id: paper.exam_id })) {
    const { id: question_id, course_id, exam_id, hundredths_max } = question;
    let answer = stale.get(question_id);
    const hundredths = automaticPoints(question, pages, paper.returned_at === null ? undefined : answer);
    stale.delete(question_id);
    const score = answer && scoreOf(placeOf(answer));
    if (answer === undefined) {
      const ids = { id: newId(), course_id, exam_id, question_id, paper_id: paper.id };
      answer = { ...ids, ...ungraded, hundredths, hundredths_max, version: 1 };
      await tx.insertInto("paper_answers").values(answer).execute();
    } else if (score) {
      if (score.hundredths_max !== hundredths_max)
        answer = await writeAnswer(step, answer, {
          score: scaledAnswer(score, hundredths_max),
          kind: "scaled",
        });
    } else if (answer.hundredths !== hundredths || answer.hundredths_max !== hundredths_max)
      answer = await writeAnswer(step, answer, { score: null, columns: { hundredths, hundredths_max } });
    points.push(answer.hundredths);
  }
  for (const { id, question_id } of stale.values()) {
    await dropAnswerScores(tx, paper.id, question_id);
    await dropRequests(tx, { work_id: paper.id, part_id: question_id });
    await tx.deleteFrom("paper_answers").where("id", "=", id).execute();
  }
  return points;
}

/** Safe to repeat. Does nothing for a paper that was erased. */
export async function settlePaper(step: Writing, paperId: string): Promise<void> {
  const { tx, emit } = step;
  const paper = await paperById(tx, paperId);
  const exam = paper && (await examById(tx, paper.exam_id));
  if (paper === undefined || exam === undefined) return;
  const all = await pagesOfPaper(tx, paper);
  const pages = all.filter(isPlaced);
  const numbers = isHomework(exam) || pages.length === 0 ? [] : exam.pages.map((_, at) => at + 1);
  const missing_pages = numbers.filter((number) => !pages.some((page) => page.number === number));
  // An extra sheet may have an answer. And if two students wrote on photocopies of one copy, a doubled page is the only sign.
  const hasUnplaced = paper.returned_at === null && all.some(({ state }) => state === "unplaced");
  const is_ready =
    pages.length > 0 &&
    pages.every(({ cut_for }) => cut_for > 0) &&
    !hasUnplaced &&
    (paper.accepts_gaps || (await papersWithUnreadFiles(tx, exam.id, [paper])).size === 0) &&
    !isIncomplete({ ...paper, missing_pages });
  // A grader who opened an answer before its pages changed must look again.
  if (is_ready && !paper.is_ready)
    await tx
      .updateTable("paper_answers")
      .set((row) => ({ version: row("version", "+", 1) }))
      .where("paper_id", "=", paper.id)
      .execute();
  const hundredths = is_ready ? totalOf(await settleAnswers(step, paper, pages)) : null;

  const columns = { page_count: pages.length, missing_pages, is_ready, hundredths };
  if (!isSameJson(paper, { ...paper, ...columns })) await setPaper(tx, paper, columns);
  await paperFiles.drop(step, ofOwner(paper));
  if (paper.student_id === null) return;
  await recordFacts(tx, paperFacts, exam.id, [paper.student_id]);
  if (paper.returned_at !== null && hundredths !== paper.hundredths)
    emit(
      paperChanged,
      await paperEventData(tx, { examId: paper.exam_id, workId: paper.id, studentId: paper.student_id }),
    );
}
