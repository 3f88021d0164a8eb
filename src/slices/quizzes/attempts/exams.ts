/** Which graded quizzes ask certain items, for features that would show students the answers. */

import type { Time } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { quizzesIn } from "../quiz/quizzes.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { isRunning } from "./holder.ts";

interface ExamQuestion {
  readonly courseId: string;
  readonly itemIds: readonly string[];
  readonly now: Time;
}

/** The titles of graded quizzes in which a student is being asked one of the items right now. */
export async function examsInProgress(
  database: Database,
  { courseId, itemIds, now }: ExamQuestion,
): Promise<string[]> {
  if (itemIds.length === 0) return [];
  const db = tablesOf<QuizzesTables>(database);
  const open = db
    .selectFrom("quiz_attempts")
    .where("course_id", "=", courseId)
    .where("submitted_at", "is", null);
  const withItems = db
    .selectFrom("quiz_answers")
    .select("attempt_id")
    .where("attempt_id", "in", open.select("id"))
    .where("item_id", "in", itemIds);
  const attempts = await db.selectFrom("quiz_attempts").selectAll().where("id", "in", withItems).execute();
  if (attempts.length === 0) return [];
  const rules = await loadClassRules(db, [courseId]);
  const isBeingTaken = (quiz: QuizzesTable) =>
    quiz.graded &&
    attempts.some((row) => row.quiz_id === quiz.id && isRunning(row, rules.of(quiz, row.student_id), now));
  return (await quizzesIn(db, [courseId])).filter(isBeingTaken).map(({ title }) => title);
}
