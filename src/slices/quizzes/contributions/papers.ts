/** The answers to a question as papers, for deductions and the grading report. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { withActivities } from "#slices/activities/api.ts";
import {
  afterChange,
  type GradedPart,
  gradedPapers,
  scoreOfAnswer,
  scoresOfQuestion,
} from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { placeOf } from "../attempts/attempts.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { showsGrade } from "../quiz/review.ts";
import { forecastGrades } from "../results/forecast.ts";
import { rescore } from "../results/rescore.ts";
import { putScore } from "../results/write-answer-grade.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

function answersTo(database: Database, { activity, partId }: GradedPart) {
  return tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_answers")
    .where("quiz_id", "=", activity.id)
    .where("item_id", "=", partId);
}

/** The answers that a person gave points, each as its score with the answer's id. */
async function gradedAnswers(database: Database, part: GradedPart) {
  const scores = await scoresOfQuestion(database, part.activity.id, part.partId);
  const rows = await answersTo(database, part).select(["id", "attempt_id"]).orderBy("id").execute();
  return rows.flatMap(({ id, attempt_id }) => {
    const score = scores.get(attempt_id);
    return score?.source === "grader" ? { ...score, id } : [];
  });
}

export const answerPapers = gradedPapers({
  kind: quizSubject.kind,

  async hundredthsMax(database, part) {
    const { most } = await answersTo(database, part)
      .select(({ fn }) => fn.max<number | null>("points_max_hundredths").as("most"))
      .executeTakeFirstOrThrow();
    return most === null ? null : Number(most);
  },

  async graded({ database, now }, part) {
    const db = tablesOf<QuizzesTables>(database);
    const rows = await gradedAnswers(db, part);
    const [quiz] = await quizzesByIds(db, [part.activity.id]);
    const isReleased = quiz !== undefined && (await showsGrade(db, quiz, now));
    const nameOf = await namesForStaff(
      db,
      rows.map((row) => row.student_id),
    );
    return rows.map(({ id, hundredths, deductions, ...score }) => ({
      ...{ id, hundredths, deductions, isReleased },
      label: nameOf(score.student_id),
      hundredthsMax: score.hundredths_max,
      givenBy: [{ graderId: score.graded_by, hundredths }],
    }));
  },

  deducted: async (database, part) =>
    (await gradedAnswers(database, part)).filter(({ deductions }) => deductions !== null),

  async forecast(read, { activity, partId: itemId }, change) {
    const [quiz] = await read((database) => quizzesByIds(tablesOf(database), [activity.id]));
    if (quiz === undefined) return { activityId: activity.id, points: new Map() };
    const scores = await read((database) => scoresOfQuestion(database, activity.id, itemId));
    return forecastGrades(read, {
      quiz,
      itemId,
      columnsOf(answer) {
        const score = scores.get(answer.attempt_id);
        const after = score && afterChange(score, change, score.hundredths_max);
        return after ? { manual_hundredths: after.hundredths } : null;
      },
    });
  },

  async update(step, id, change) {
    const tx = tablesOf<QuizzesTables>(step.tx);
    const answer = await tx.selectFrom("quiz_answers").selectAll().where("id", "=", id).executeTakeFirst();
    // Its student may have been erased since.
    if (answer === undefined) return;
    const score = await scoreOfAnswer(tx, placeOf(answer));
    const after = score && afterChange(score, change, score.hundredths_max);
    // Also in the trash, or a restored quiz would have outdated grades.
    const rows = await tx.selectFrom("quizzes").selectAll().where("id", "=", answer.quiz_id).execute();
    const [quiz] = await withActivities(tx, rows, { inTrash: true });
    if (score === null || after === null || quiz === undefined) return;
    // The history names who changed the deduction, and the score keeps its grader.
    await putScore(
      { ...step, tx },
      answer,
      { ...score, ...after },
      { kind: "rubric", changed_by: change.by },
    );
    await rescore({ ...step, tx }, quiz, answer);
  },
});
