/** Practice quizzes as things to study. Graded ones are due instead, and no one should start an exam on a suggestion. */

import { hasCome } from "#base/time.ts";
import type { Dates } from "#contributions/assigned.ts";
import { studyItems } from "#contributions/study-items.ts";
import { tablesOf } from "#engines/store/port.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { datesOfQuiz } from "../accommodations/rules.ts";
import { quizzesIn } from "../quiz/quizzes.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

export const quizzesToStudy = studyItems({
  about: quizSubject,
  async inCourse(database, courseId, now) {
    const assigned = await loadAssigned(database, [courseId], []);
    const isOpen = ({ opensAt, closesAt }: Dates) =>
      hasCome(opensAt ?? 0, now) && !hasCome(closesAt ?? Infinity, now);
    return (await quizzesIn(database, [courseId]))
      .filter((quiz) => !quiz.graded && assigned.allDates(quiz.id, datesOfQuiz(quiz)).every(isOpen))
      .map(({ id }) => ({ id, medium: "questions", position: null }));
  },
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
