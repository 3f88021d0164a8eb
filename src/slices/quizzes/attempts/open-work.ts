/** The quizzes that a student is taking right now. The tutor and search follow their rules, on every device. */
import { tablesOf } from "#engines/store/port.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { type AttemptedWork, attemptedWork } from "#slices/courses/api.ts";
import { deadlineOf, loadRules } from "../accommodations/rules.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { answersOf, markingOf } from "./attempts.ts";
import { isRunning } from "./holder.ts";
import { questionsOf } from "./questions.ts";

export const attemptedQuizzes = attemptedWork({
  about: quizSubject,
  async inCourse(database, courseId) {
    const rows = await tablesOf<QuizzesTables>(database)
      .selectFrom("quizzes")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
    return rows.map((quiz) => workOf(quiz, quiz.closes_at));
  },
  async open({ database, actor, now }, courseId) {
    const db = tablesOf<QuizzesTables>(database);
    const { personId } = personOf(actor);
    const attempts = await db
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("student_id", "=", personId)
      .where("course_id", "=", courseId)
      .where("submitted_at", "is", null)
      .execute();
    const open = [];
    for (const attempt of attempts) {
      const quiz = await db
        .selectFrom("quizzes")
        .selectAll()
        .where("id", "=", attempt.quiz_id)
        .executeTakeFirst();
      if (quiz?.published !== 1) continue;
      const rules = await loadRules(db, quiz, personId);
      if (!isRunning(attempt, rules, now)) continue;
      const questions = await questionsOf(db, await answersOf(db, attempt.id), {
        quiz,
        marking: markingOf(attempt),
      });
      const text = questions.map(({ question }) => question.item.text).join("\n\n");
      open.push({ ...workOf(quiz, deadlineOf(rules, attempt.started_at)), text });
    }
    return open;
  },
});

function workOf({ id, title, graded }: QuizzesTable, endsAt: number | null): AttemptedWork {
  return { id, title, isGraded: graded === 1, endsAt };
}
