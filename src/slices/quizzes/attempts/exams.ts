/** Which graded quizzes ask certain items, for features that would show students the answers. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { listedItems, poolHasAny } from "#slices/items/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { quizzesIn, sectionsOf } from "../quiz/quizzes.ts";
import type { QuizSlot } from "../quiz/section-schema.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { isRunning } from "./holder.ts";
import { isExam, openQuizzes } from "./open-work.ts";

interface ExamQuestion {
  readonly courseId: string;
  readonly itemIds: readonly string[];
  readonly now: number;
}

/** The titles of graded quizzes in which a student is being asked one of the items right now. */
export async function examsInProgress(
  database: Database,
  { courseId, itemIds, now, studentId }: ExamQuestion & { readonly studentId?: string },
): Promise<string[]> {
  if (itemIds.length === 0) return [];
  const db = tablesOf<QuizzesTables>(database);
  const open = db
    .selectFrom("quiz_attempts")
    .where("course_id", "=", courseId)
    .where("submitted_at", "is", null)
    .$if(studentId !== undefined, (query) => query.where("student_id", "=", studentId ?? ""));
  const withItems = db
    .selectFrom("quiz_answers")
    .select("attempt_id")
    .where("attempt_id", "in", open.select("id"))
    .where("item_id", "in", itemIds);
  const attempts = await db.selectFrom("quiz_attempts").selectAll().where("id", "in", withItems).execute();
  if (attempts.length === 0) return [];
  const rules = await loadClassRules(db, [courseId]);
  const isBeingTaken = (quiz: QuizzesTable) =>
    attempts.some((row) => row.quiz_id === quiz.id && isRunning(row, rules.of(quiz, row.student_id), now));
  return (await publishedExams(db, courseId)).filter(isBeingTaken).map(({ title }) => title);
}

/**
 * The titles of graded quizzes that someone can still take, and that ask one of the items or can draw it. With
 * `changedAfter`, only of those that were published or edited after that time.
 */
export async function upcomingExams(
  database: Database,
  { courseId, itemIds, now, changedAfter = 0 }: ExamQuestion & { readonly changedAfter?: number },
): Promise<string[]> {
  const rules = await loadClassRules(tablesOf<QuizzesTables>(database), [courseId]);
  const canAsk = await loadCanAsk(database, courseId, itemIds);
  return (await publishedExams(database, courseId))
    .filter((quiz) => quiz.updated_at > changedAfter)
    .filter((quiz) => quiz.closes_at === null || Math.max(...rules.closingDates(quiz)) > now)
    .filter(canAsk)
    .map(({ title }) => title);
}

/** The titles of exams that a student has begun and not finished for good, and that ask one of the items or can draw it. */
export async function unfinishedExams(
  database: Database,
  { itemIds, ...student }: ExamQuestion & { readonly studentId: string },
): Promise<string[]> {
  const exams = (await openQuizzes(tablesOf<QuizzesTables>(database), student))
    .filter(({ quiz, endsAt }) => isExam(quiz) && student.now <= (endsAt ?? student.now))
    .map(({ quiz }) => quiz);
  if (exams.length === 0) return [];
  return exams.filter(await loadCanAsk(database, student.courseId, itemIds)).map(({ title }) => title);
}

/** Returns whether a quiz asks one of the items or can draw it. */
async function loadCanAsk(database: Database, courseId: string, itemIds: readonly string[]) {
  const items = [...(await listedItems(database, courseId, itemIds)).values()];
  const canAsk = ({ itemId, draw }: QuizSlot) =>
    draw === null ? itemIds.includes(itemId ?? "") : poolHasAny(draw.pool, items);
  return (quiz: QuizzesTable) => sectionsOf(quiz).some(({ slots }) => slots.some(canAsk));
}

async function publishedExams(database: Database, courseId: string): Promise<QuizzesTable[]> {
  return (await quizzesIn(database, [courseId])).filter((quiz) => quiz.published === 1 && quiz.graded === 1);
}
