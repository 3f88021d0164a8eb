/** Where games are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { loadAccessByCourse, takesPart } from "#slices/courses/api.ts";
import { gamesByIds } from "./game/games.ts";

export const gameSubject = {
  kind: "game",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/quizzes/games/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await gamesByIds(database, ids);
    const accessByCourse = await loadAccessByCourse(
      database,
      actor,
      rows.map((row) => row.course_id),
    );
    const seen = rows.filter((row) => takesPart(accessByCourse.get(row.course_id) ?? { kind: "outsider" }));
    return new Map(seen.map((row) => [row.id, { courseId: row.course_id, title: row.title }]));
  },
} satisfies Subject;
