/** What students have done in a quiz, for their standing. The activity's row says when the class sees its grades. */

import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { FactSource } from "#slices/activities/api.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { gradeOf } from "../results/grade.ts";
import type { QuizzesTables } from "../tables.ts";

export const quizFacts: FactSource = async (database, activity, studentIds) => {
  const db = tablesOf<QuizzesTables>(database);
  const attempts = await db
    .selectFrom("quiz_attempts")
    .select([
      "id",
      "student_id",
      "started_at",
      "submitted_at",
      "points_hundredths",
      "points_max_hundredths",
      "ungraded",
    ])
    .where("quiz_id", "=", activity.id)
    .where("student_id", "in", studentIds)
    .orderBy("id")
    .execute();
  const submittedIds = attempts.flatMap(({ id, submitted_at }) => (submitted_at === null ? [] : id));
  const [quiz, byHand = []] =
    submittedIds.length === 0
      ? []
      : await Promise.all([
          db.selectFrom("quizzes").select("grade_method").where("id", "=", activity.id).executeTakeFirst(),
          db
            .selectFrom("quiz_answers")
            .select(({ fn }) => ["student_id", fn.max("graded_at").as("at")])
            .where("attempt_id", "in", submittedIds)
            .groupBy("student_id")
            .execute(),
        ]);
  const gradedAt = new Map(byHand.map((row) => [row.student_id, Number(row.at ?? 0)]));
  return [...Map.groupBy(attempts, (row) => row.student_id)].map(([studentId, own]) => {
    const submitted = own.filter((row) => row.submitted_at !== null);
    const submitted_at = submitted.at(-1)?.submitted_at ?? null;
    const hundredths = quiz === undefined ? null : gradeOf({ ...activity, ...quiz }, own);
    const facts = {
      is_started: true,
      is_in_progress: submitted.length < own.length,
      is_submitted: submitted.length > 0,
      submitted_at,
      to_grade: submitted.filter((row) => row.ungraded > 0).length,
      ...(hundredths !== null && {
        hundredths,
        graded_at: submitted_at,
        released_at: gradedAt.get(studentId) ?? 0,
      }),
    };
    return [studentId, facts];
  });
};

/** Call it after every change to a student's attempts. */
export const recordAttempts = (tx: Database, quizId: string, studentId: string) =>
  recordFacts(tx, quizFacts, quizId, [studentId]);
