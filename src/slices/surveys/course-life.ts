/** Surveys are copied with a course's quizzes, without their responses. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import type { SurveysTables } from "./tables.ts";

const surveys = coursePartFor<SurveysTables>()({
  choice: "quizzes",
  isItem: true,
  read: ({ db, courseId }) =>
    db.selectFrom("surveys").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  dates: (row) =>
    (["opens_at", "closes_at"] as const).flatMap((field) =>
      row[field] === null ? [] : { title: row.title, field, at: row[field] },
    ),
  async write({ tx, now, courseId, by, newIdOf, shift }, rows) {
    for (const row of rows)
      await tx
        .insertInto("surveys")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          ended_at: null,
          opens_at: shift(row.opens_at),
          closes_at: shift(row.closes_at),
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

export const surveysLife = courseLifeFor<SurveysTables>()({
  parts: [surveys],
});
