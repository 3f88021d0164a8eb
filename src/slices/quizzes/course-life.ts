/** Copies quizzes with a course, with new dates and without attempts, and deletes their files with it. */

import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { deductionsPart } from "#slices/grading/api.ts";
import { answerFiles } from "./attempts/answer-files.ts";
import { newQuitPassword } from "./exams/exam-browser.ts";
import { quizSubject } from "./subjects.ts";
import type { QuizzesTables } from "./tables.ts";

const quizzes = activityPartFor<QuizzesTables>()({
  about: quizSubject,
  choice: "quizzes",
  table: "quizzes",
  portable: { isPortableContent: true },
  change: ({ random, newIdOf, relinked }, row) => ({
    instructions: relinked(row.instructions),
    parts: row.parts.map((part) => ({
      ...part,
      instructions: relinked(part.instructions),
      slots: part.slots.map((slot) => ({ ...slot, itemId: slot.itemId && newIdOf(slot.itemId) })),
    })),
    quit_password: row.quit_password && newQuitPassword(random),
    corrections: {},
    holds_keys: false,
    messages: null,
  }),
});

export const quizzesLife = courseLifeFor<QuizzesTables>()({
  parts: [quizzes, deductionsPart({ kind: quizSubject.kind, choice: "quizzes" })],
  purge: async (step, courseId) => (await answerFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("quiz_answer_files")
      .select((each) => ["course_id", each.fn.sum<number>("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: 0, submitted: Number(row.bytes) }]));
  },
});
