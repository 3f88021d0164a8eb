/** Copies quizzes with a course, with new dates and without attempts, and deletes their files with it. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { withHiddenModules } from "#slices/materials/api.ts";
import { answerFiles } from "./attempts/answer-files.ts";
import { newQuitPassword } from "./exams/exam-browser.ts";
import type { QuizzesTables } from "./tables.ts";

const quizRows = coursePartFor<QuizzesTables>()({
  choice: "quizzes",
  isItem: true,
  read: async ({ db, courseId }) =>
    withHiddenModules(
      db,
      courseId,
      await db.selectFrom("quizzes").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
    ),
  idOf: (row) => row.id,
  dates: ({ title, opens_at, closes_at }) =>
    Object.entries({ available_from: opens_at, until_at: closes_at }).flatMap(([field, at]) =>
      at === null ? [] : { title, field, at },
    ),
  async write({ tx, now, random, courseId, by, newIdOf, newIdIfCopied, shift, relinked }, rows) {
    for (const { hiddenModuleId, ...row } of rows) {
      const parts = row.parts.map((part) => ({
        ...part,
        instructions: relinked(part.instructions),
        slots: part.slots.map((slot) => ({ ...slot, itemId: slot.itemId && newIdOf(slot.itemId) })),
      }));
      await tx
        .insertInto("quizzes")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          // It was hidden with its module, so it must not appear without it.
          published:
            hiddenModuleId !== null && newIdIfCopied(hiddenModuleId) === null ? false : row.published,
          instructions: relinked(row.instructions),
          opens_at: shift(row.opens_at),
          closes_at: shift(row.closes_at),
          parts,
          quit_password: row.quit_password && newQuitPassword(random),
          corrections: {},
          released_at: null,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
    }
  },
});

export const quizzesLife = courseLifeFor<QuizzesTables>()({
  parts: [quizRows],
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
