/** Answers in submitted attempts count toward skills, from the moment a student can review them. */

import { type CourseEvidence, learningEvidence } from "#contributions/evidence.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { on } from "#kernel/declare/event.ts";
import { loadVisibility } from "#slices/activities/api.ts";
import { outlineChanged } from "#slices/courses/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import {
  accommodationGranted,
  attemptRescored,
  attemptSubmitted,
  quizDeleted,
  quizUpdated,
  resultsHidden,
  resultsReleased,
} from "../events.ts";
import { correctionsOf, quizzesByIds } from "../quiz/quizzes.ts";
import { loadMarksShownFrom } from "../quiz/review.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizAnswersTable, QuizzesTables } from "../tables.ts";

export const quizEvidence = learningEvidence({
  kind: "quiz",
  about: quizSubject,
  changes: [
    on([attemptSubmitted, attemptRescored], ({ courseId, studentId }) => ({
      courseId,
      studentIds: [studentId],
    })),
    on(
      [quizUpdated, quizDeleted, resultsReleased, resultsHidden, accommodationGranted, outlineChanged],
      ({ courseId }) => ({
        courseId,
      }),
    ),
  ],
  async ofStudents(database, { courseIds, studentIds, slices, now }) {
    const db = tablesOf<QuizzesTables>(database);
    const rows = await db
      .selectFrom("quiz_attempts as attempt")
      // With a condition on the answer's course, SQLite would go through all answers of the class.
      .innerJoin("quiz_answers as answer", "answer.attempt_id", "attempt.id")
      .select(["answer.id", "answer.student_id", "answer.quiz_id", "item_id", "saved_at", "submitted_at"])
      .select(["attempt.course_id", "fraction", "manual_hundredths", "answer.points_max_hundredths"])
      .where("attempt.course_id", "in", courseIds)
      .where("attempt.student_id", "in", studentIds)
      .execute();
    if (rows.length === 0) return [];
    const quizzes = await quizzesByIds(db, [...new Set(rows.map((row) => row.quiz_id))]);
    const rules = await loadClassRules(db, courseIds);
    const isVisible = await loadVisibility(db, quizzes);
    const facts = new Map(
      await gather(quizzes, async (quiz) => {
        const shownFrom = isVisible(quiz)
          ? await loadMarksShownFrom({ database, slices, now }, quiz, rules)
          : Infinity;
        return [[quiz.id, { shownFrom, corrections: correctionsOf(quiz) }] as const];
      }),
    );
    // As in the review, earlier results would give away the answer to what is being asked right now.
    const open = rows.filter((row) => row.submitted_at === null);
    const beingAsked = new Set(open.map((row) => row.course_id + row.student_id + row.item_id));
    return rows.flatMap((row): CourseEvidence | [] => {
      const quiz = facts.get(row.quiz_id);
      const credit = creditOf(row);
      // A blank or ungraded answer says nothing, and a question with a correction was flawed.
      if (row.submitted_at === null || row.saved_at === null || credit === null) return [];
      if (quiz === undefined || quiz.corrections.has(row.item_id)) return [];
      return {
        courseId: row.course_id,
        studentId: row.student_id,
        id: row.id,
        taskId: row.item_id,
        at: row.saved_at,
        credit,
        shownFrom:
          open.length > 0 && beingAsked.has(row.course_id + row.student_id + row.item_id)
            ? Infinity
            : quiz.shownFrom,
        subjectId: row.quiz_id,
      };
    });
  },
});

function creditOf(
  answer: Pick<QuizAnswersTable, "fraction" | "manual_hundredths" | "points_max_hundredths">,
): number | null {
  const { fraction, manual_hundredths: given, points_max_hundredths: possible } = answer;
  return given === null || possible === 0 ? fraction : Math.min(1, given / possible);
}
