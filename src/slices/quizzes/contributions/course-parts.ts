import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import type { QuizzesTables } from "../tables.ts";

/** Hiding a module hides its quizzes, but not their grades. */
export const quizParts = courseParts(async (database, courseId) => {
  const published = await tablesOf<QuizzesTables>(database)
    .selectFrom("quizzes")
    .select(["id", "course_id", "published", "graded"])
    .where("course_id", "=", courseId)
    .where("published", "=", true)
    .execute();
  const visible = await visibleToStudents(database, published);
  return { quizzes: visible.length > 0, grades: published.some(({ graded }) => graded) };
});
