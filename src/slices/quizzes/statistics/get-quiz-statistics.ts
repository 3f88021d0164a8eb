import { z } from "zod";
import { loadClass } from "#slices/activities/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { askedItems, loadSeenVersions } from "../results/answers.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { analyzeQuiz } from "./quiz-analysis.ts";
import { QuizStatistics } from "./statistics-schema.ts";

/** Only first attempts count. In later ones, students already know the questions. */
export const getQuizStatistics = operation({
  name: "quizzes.getQuizStatistics",
  summary: "Returns how students did on a quiz, and which questions look wrong.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ quizId: quizIdField }),
  output: QuizStatistics,
  policy: isStaffOfQuiz,
  async handle({ found: { row: quiz }, db }) {
    const firsts = db
      .selectFrom("quiz_attempts")
      .where("quiz_id", "=", quiz.id)
      .where("number", "=", 1)
      .where("submitted_at", "is not", null);
    // Merged accounts can have two first attempts.
    const newestFirst = await firsts.selectAll().orderBy("id", "desc").execute();
    const { isCounted } = await loadClass(db, quiz.course_id);
    const attempts = [...new Map(newestFirst.map((row) => [row.student_id, row])).values()]
      .filter((row) => isCounted(quiz, row.student_id))
      .reverse();
    const answers = await db
      .selectFrom("quiz_answers")
      .select([
        "attempt_id",
        "slot_id",
        "item_id",
        "item_version",
        "points_max_hundredths",
        "fraction",
        "manual_hundredths",
        "response",
      ])
      .where("attempt_id", "in", firsts.select("id"))
      .orderBy("position")
      .execute();
    const seenBy = await loadSeenVersions(db, answers);
    const byAttempt = Map.groupBy(
      answers.map((row) => ({ ...row, seen: seenBy(row) })),
      (row) => row.attempt_id,
    );
    return analyzeQuiz(
      quiz,
      await askedItems(db, quiz),
      attempts.map((row) => ({ ...row, answers: byAttempt.get(row.id) ?? [] })),
    );
  },
});
