/** Copies quizzes with a course, with new dates and without attempts, and deletes them with it. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { answerFiles } from "./attempts/answer-files.ts";
import type { QuizzesTables } from "./tables.ts";

export const quizzesLife = courseLifeFor<QuizzesTables>()({
  async purge(step, courseId) {
    if ((await answerFiles.drop(step, { course_id: courseId })) > 0) return true;
    return dropRowsOfCourse(
      step.tx,
      ["quiz_grade_history", "quiz_answers", "quiz_attempts", "quiz_accommodations", "quizzes"],
      courseId,
    );
  },
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("quiz_answer_files")
      .select((each) => ["course_id", each.fn.sum<number>("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: 0, handedIn: Number(row.bytes) }]));
  },
});
