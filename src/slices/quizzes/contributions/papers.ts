/** The answers to a question as papers, for deductions and the grading report. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { withActivities } from "#slices/activities/api.ts";
import { afterChange, type GradedPart, gradedPapers } from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { loadReview } from "../quiz/review.ts";
import { writeDeductions } from "../results/write-answer-grade.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

function answersTo(database: Database, { activity, partId }: GradedPart) {
  return tablesOf<QuizzesTables>(database)
    .selectFrom("quiz_answers")
    .where("quiz_id", "=", activity.id)
    .where("item_id", "=", partId);
}

export const answerPapers = gradedPapers({
  kind: quizSubject.kind,

  async hundredthsMax(database, part) {
    const { most } = await answersTo(database, part)
      .select(({ fn }) => fn.max<number | null>("points_max_hundredths").as("most"))
      .executeTakeFirstOrThrow();
    return most === null ? null : Number(most);
  },

  async graded(database, part, now) {
    const db = tablesOf<QuizzesTables>(database);
    const rows = await answersTo(db, part)
      .select(["id", "student_id", "manual_hundredths", "points_max_hundredths", "deductions", "graded_by"])
      .where("manual_hundredths", "is not", null)
      .orderBy("id")
      .execute();
    const [quiz] = await quizzesByIds(db, [part.activity.id]);
    const isReleased = quiz !== undefined && (await loadReview(db, quiz, now)).grade;
    const nameOf = await namesForStaff(
      db,
      rows.map((row) => row.student_id),
    );
    return rows.map(({ id, deductions, ...row }) => {
      const hundredths = row.manual_hundredths ?? 0;
      return {
        id,
        label: nameOf(row.student_id),
        hundredths,
        deductions,
        hundredthsMax: row.points_max_hundredths,
        isReleased,
        givenBy: [{ graderId: row.graded_by ?? "", hundredths }],
      };
    });
  },

  deducted: (database, part) =>
    answersTo(database, part)
      .select(["id", "deductions"])
      .where("deductions", "is not", null)
      .orderBy("id")
      .execute(),

  async update(step, id, change) {
    const tx = tablesOf<QuizzesTables>(step.tx);
    const answer = await tx.selectFrom("quiz_answers").selectAll().where("id", "=", id).executeTakeFirst();
    // Its student may have been erased since.
    if (answer === undefined) return;
    const before = { hundredths: answer.manual_hundredths ?? 0, deductions: answer.deductions };
    const after = afterChange(before, change, answer.points_max_hundredths);
    // Also in the trash, or a restored quiz would have outdated grades.
    const rows = await tx.selectFrom("quizzes").selectAll().where("id", "=", answer.quiz_id).execute();
    const [quiz] = await withActivities(tx, rows, { inTrash: true });
    if (after !== null && quiz !== undefined)
      await writeDeductions({ ...step, tx }, { quiz, answer, by: change.by }, after);
  },
});
