/** Quizzes as graded work. Practice quizzes have no column. */

import { gradedWork, gradeKey, type StudentGrade } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isAmong } from "#slices/courses/api.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { coursesWithExams, isExam, openQuizzes } from "../attempts/open-work.ts";
import { anyAttempt } from "../quiz/changes.ts";
import { quizzesByIds, quizzesIn } from "../quiz/quizzes.ts";
import { gradeAwaitsRelease, gradeShownFrom } from "../quiz/review.ts";
import { loadStudentResults } from "../results/student-results.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { gradableQuestion } from "./gradable.ts";
import { itemsInQuizzes } from "./item-uses.ts";

/** The quizzes that students can see and that count toward the grade. */
export async function gradedQuizzes(
  database: Database,
  courseIds: readonly string[],
): Promise<QuizzesTable[]> {
  return visibleToStudents(
    database,
    (await quizzesIn(database, courseIds)).filter((quiz) => quiz.graded),
  );
}

const hasColumn = (quiz: QuizzesTable) => quiz.published && quiz.graded;

export const quizColumns = gradedWork({
  about: quizSubject,
  gradableTask: gradableQuestion,
  gradingPath: (address) => `${quizSubject.path(address)}/results`,
  inCourse: async (database, courseId) =>
    (await quizzesIn(database, [courseId])).map((quiz) => ({
      id: quiz.id,
      title: quiz.title,
      hundredthsMax: quiz.graded ? quiz.points_max_hundredths : 0,
      hasColumn: hasColumn(quiz),
      isDraft: !quiz.published,
      isExam: isExam(quiz),
      opensAt: quiz.opens_at,
      dueAt: quiz.closes_at,
      closesAt: quiz.closes_at,
      missingAfter: quiz.closes_at,
      isStarted: async () => (await anyAttempt(tablesOf(database), quiz.id).executeTakeFirst()) !== undefined,
    })),
  openTo: openQuizzes,
  coursesWithExams,
  questions: itemsInQuizzes,

  async grades(database, { courseId, studentIds, now }) {
    const quizzes = (await quizzesIn(database, [courseId])).filter(hasColumn);
    const resultOf = await loadStudentResults(tablesOf(database), quizzes, studentIds, now);
    const grades = new Map<string, StudentGrade>();
    for (const quiz of quizzes)
      for (const studentId of studentIds) {
        const { rules, hundredths, isReleased, isExpected, submittedAt } = resultOf(quiz, studentId);
        const ownDueAt = rules.closesAt === quiz.closes_at ? null : rules.closesAt;
        grades.set(gradeKey(quiz.id, studentId), {
          hundredths,
          gradedBy: null,
          gradedAt: hundredths === null ? null : submittedAt,
          isReleased,
          isSubmitted: submittedAt !== null,
          submittedAt,
          isExpected,
          ownDueAt,
          ownMissingAfter: ownDueAt,
        });
      }
    return grades;
  },

  async started(database, { courseId, studentIds }) {
    const rows = await tablesOf<QuizzesTables>(database)
      .selectFrom("quiz_attempts")
      .select(["quiz_id", "student_id"])
      .where("course_id", "=", courseId)
      .where("student_id", "in", studentIds)
      .execute();
    return rows.map((row) => gradeKey(row.quiz_id, row.student_id));
  },

  async waiting(database, { taught, managed, among, limit }) {
    const db = tablesOf<QuizzesTables>(database);
    const rows = await db
      .selectFrom("quiz_attempts")
      .select(({ fn }) => [
        "quiz_id",
        fn.countAll().filterWhere("ungraded", ">", 0).as("ungraded"),
        fn.count("student_id").distinct().filterWhere("ungraded", "=", 0).as("graded"),
        fn.min("submitted_at").filterWhere("ungraded", ">", 0).as("ungradedSince"),
        fn.min("submitted_at").as("since"),
      ])
      .where("course_id", "in", taught)
      .where(isAmong("student_id", among))
      .where("submitted_at", "is not", null)
      .groupBy("quiz_id")
      .execute();
    const rules = await loadClassRules(db, rows.length === 0 ? [] : managed);
    const counts = new Map(rows.map((row) => [row.quiz_id, row]));
    return (await quizzesByIds(db, [...counts.keys()]))
      .map((quiz) => {
        const row = counts.get(quiz.id);
        return {
          id: quiz.id,
          courseId: quiz.course_id,
          title: quiz.title,
          toGrade: Number(row?.ungraded),
          toRelease:
            gradeAwaitsRelease(quiz, rules) && managed.includes(quiz.course_id) ? Number(row?.graded) : 0,
          waitingSince: Number(row?.ungradedSince ?? row?.since),
        };
      })
      .filter(({ toGrade, toRelease }) => toGrade + toRelease > 0)
      .sort((one, other) => one.waitingSince - other.waitingSince)
      .slice(0, limit);
  },

  async released(database, { personId, courseIds, since, limit, now }) {
    const db = tablesOf<QuizzesTables>(database);
    const quizzes = await gradedQuizzes(db, courseIds);
    const resultOf = await loadStudentResults(db, quizzes, [personId], now);
    const shown = quizzes.filter((quiz) => resultOf(quiz, personId).isReleased);
    if (shown.length === 0) return [];
    const rules = await loadClassRules(db, courseIds);
    const byHand = await db
      .selectFrom("quiz_answers")
      .select(["quiz_id", "graded_at"])
      .where("student_id", "=", personId)
      .where("graded_at", ">", since)
      .orderBy("graded_at")
      .execute();
    const gradedAt = new Map(byHand.map((row) => [row.quiz_id, row.graded_at]));
    return shown
      .map((quiz) => ({
        id: quiz.id,
        courseId: quiz.course_id,
        title: quiz.title,
        // A grade that appeared as the student submitted is no news.
        at: Math.max(gradeShownFrom(quiz, rules), gradedAt.get(quiz.id) ?? 0),
        hidesNames: false,
      }))
      .filter(({ at }) => at > since)
      .sort((one, other) => other.at - one.at)
      .slice(0, limit);
  },
});
