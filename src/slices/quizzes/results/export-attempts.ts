/** Attempts in a person's export. It has their own answers, but no more of the results than they may review. */

import { present } from "#base/assert.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import { loadVisibility } from "#slices/activities/api.ts";
import { loadAnswerScores, shownScore } from "#slices/grading/api.ts";
import { variantOf } from "#slices/question-bank/api.ts";
import { placeOf } from "../attempts/attempts.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { loadOwnReview, type Review } from "../quiz/review.ts";
import type { QuizzesTables } from "../tables.ts";
import { loadContents } from "./answers.ts";
import { gradeOfAttempt, pointsOf } from "./grade.ts";
import { responseText } from "./response-text.ts";

export const exportedAttempts = personSectionFor<QuizzesTables>()({
  name: "attempts",
  title: "Quiz attempts",
  async page({ db, personId, now, slices }, { limit, offset }) {
    const attempts = await db
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("student_id", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    if (attempts.length === 0) return { rows: [] };
    const ids = attempts.map(({ id }) => id);
    const quizzes = await quizzesByIds(
      db,
      attempts.map((row) => row.quiz_id),
    );
    const isVisible = await loadVisibility(db, quizzes);
    const reviews = new Map<string, Review>();
    for (const quiz of quizzes.filter(isVisible))
      reviews.set(quiz.id, await loadOwnReview({ database: db, slices, now }, quiz, personId));
    const answers = await db
      .selectFrom("quiz_answers")
      .selectAll()
      .where("attempt_id", "in", ids)
      .orderBy("position")
      .execute();
    const files = await db
      .selectFrom("quiz_answer_files")
      .selectAll()
      .where("attempt_id", "in", ids)
      .orderBy("id")
      .execute();
    const contentOf = await loadContents(db, answers);
    const scoreOf = await loadAnswerScores(db, ids);
    const byAttempt = Map.groupBy(answers, (row) => row.attempt_id);
    const rows = attempts.map((attempt) => {
      const quiz = present(
        quizzes.find(({ id }) => id === attempt.quiz_id),
        "a quiz outlives its attempts",
      );
      const review = attempt.submitted_at === null ? null : reviews.get(quiz.id);
      return {
        course_id: quiz.course_id,
        quiz: quiz.title,
        started_at: attempt.started_at,
        submitted_at: attempt.submitted_at,
        points: review?.grade ? pointsOf(gradeOfAttempt(quiz, attempt)) : null,
        answers: (byAttempt.get(attempt.id) ?? []).map((row) => {
          const { response } = row;
          // The texts of chosen options are part of the question.
          if (!review?.answers) return { answer: row.response };
          const item = variantOf(contentOf(row), row.seed);
          const { comment, deductions } = shownScore(scoreOf(placeOf(row)));
          return {
            question: item.text,
            answer: responseText(item, response),
            points: pointsOf(row.points_hundredths),
            comment,
            deductions,
          };
        }),
      };
    });
    return {
      rows,
      files: files.map((row) => ({
        ...fileOf(row),
        path: `files/${row.file_name}`,
        modifiedAt: row.added_at,
      })),
    };
  },
});
