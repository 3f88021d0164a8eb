/** Practice quizzes as things to study. Graded ones are due instead, and no one should start an exam on a suggestion. */
import { tablesOf } from "#engines/store/port.ts";
import { studyItems } from "#slices/courses/api.ts";
import { quizzesIn } from "../quiz/quizzes.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

export const quizzesToStudy = studyItems({
  about: quizSubject,
  inCourse: async (database, courseId, now) =>
    (await quizzesIn(database, [courseId]))
      .filter(
        (quiz) => quiz.graded === 0 && (quiz.opens_at ?? 0) <= now && now < (quiz.closes_at ?? Infinity),
      )
      .map(({ id }) => ({ id, medium: "questions", position: null })),
  async uses(database, courseId, studentIds) {
    const rows = await tablesOf<QuizzesTables>(database)
      .selectFrom("quiz_attempts")
      .select(({ fn }) => ["quiz_id", "student_id", fn.min("started_at").as("at")])
      .where("course_id", "=", courseId)
      .where("student_id", "in", studentIds)
      .groupBy(["quiz_id", "student_id"])
      .execute();
    return rows.map((row) => ({ id: row.quiz_id, studentId: row.student_id, at: Number(row.at) }));
  },
});
