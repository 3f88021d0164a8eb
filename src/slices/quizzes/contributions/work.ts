/** Graded quizzes are due, and count as progress. Practice only counts as being active. */

import { gradeKey } from "#contributions/grades.ts";
import { dueWork, lastActive, type StudentWork } from "#contributions/work.ts";
import { tablesOf } from "#engines/store/port.ts";
import { loadStudentResults, type StudentResult } from "../results/student-results.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";
import { gradedQuizzes } from "./grades.ts";

export const dueQuizzes = dueWork({
  about: quizSubject,
  async ofPerson(database, { personId, courseIds, now }) {
    const quizzes = await gradedQuizzes(database, courseIds);
    const resultOf = await loadStudentResults(tablesOf(database), quizzes, [personId], now);
    return quizzes.map((quiz) => {
      const { state, rules, isExtended, submittedAt } = resultOf(quiz, personId);
      return {
        id: quiz.id,
        courseId: quiz.course_id,
        title: quiz.title,
        // Starting another attempt doesn't undo the submitted one.
        state: state === "draft" && submittedAt !== null ? "submitted" : state,
        dueAt: rules.closesAt,
        untilAt: rules.closesAt,
        isOwnDate: isExtended,
        receivedAt: submittedAt,
        hidesNames: false,
      };
    });
  },
  async progress(database, { courseId, studentIds, excused, now }) {
    const quizzes = await gradedQuizzes(database, [courseId]);
    const resultOf = await loadStudentResults(tablesOf(database), quizzes, studentIds, now);
    const resultsOf = (studentId: string) =>
      quizzes
        .filter(({ id }) => !excused.has(gradeKey(id, studentId)))
        .map((quiz) => resultOf(quiz, studentId));
    return { students: new Map(studentIds.map((id) => [id, workOf(resultsOf(id))])), unnamed: 0 };
  },
});

function workOf(results: readonly StudentResult[]): StudentWork {
  const expected = results.filter(({ state, isAssigned }) => isAssigned && state !== "closed");
  const submitted = expected.flatMap(({ submittedAt }) => submittedAt ?? []);
  return {
    expected: expected.length,
    submitted: submitted.length,
    late: 0,
    missing: expected.filter(({ state }) => state === "missing").length,
    lastSubmittedAt: submitted.length === 0 ? null : Math.max(...submitted),
  };
}

export const lastAttempts = lastActive(async (database, courseId) => {
  const rows = await tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_attempts")
    .select(({ fn }) => ["student_id", fn.max("started_at").as("at")])
    .where("course_id", "=", courseId)
    .groupBy("student_id")
    .execute();
  return new Map(rows.map((row) => [row.student_id, Number(row.at)]));
});
