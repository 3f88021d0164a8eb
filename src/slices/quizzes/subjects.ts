/** Where quizzes are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { loadAccessByCourse } from "#slices/courses/api.ts";
import { knownQuizzes } from "./policy.ts";
import { quizzesByIds } from "./quiz/quizzes.ts";

export const quizSubject = {
  kind: "quiz",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/quizzes/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await quizzesByIds(database, ids);
    const accessByCourse = await loadAccessByCourse(
      database,
      actor,
      rows.map((row) => row.course_id),
    );
    const seen = await knownQuizzes({ database, actor }, rows, (courseId) => accessByCourse.get(courseId));
    return new Map(seen.map((row) => [row.id, { courseId: row.course_id, title: row.title }]));
  },
} satisfies Subject;
