/** Course answers in search and for the tutor. Each is one passage, with its question as the title. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, belongs, loadAccessByCourse } from "#slices/courses/api.ts";
import { courseAnswerChanged } from "../events.ts";
import { courseAnswerKind as kind } from "../pipeline/tools.ts";
import type { TutorTables } from "../tables.ts";

const answerIds = idsOf<TutorTables>()("course_answers");

export const indexedCourseAnswers = searchable({
  kind,
  path: ({ courseId, id }) => `/courses/${courseId}/tutor/answers/${id}`,
  changed: on([courseAnswerChanged], ({ courseAnswerId }) => courseAnswerId),
  async changes(database, sourceIds) {
    const rows = new Map((await rowsOf(database, sourceIds)).map((row) => [row.id, row]));
    return sourceIds.map((sourceId): SourceChange => {
      const row = rows.get(sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      const { question, answer } = row;
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(row.course_id)],
        entries: [{ place: "", title: question, heading: "", body: plainText(answer), markdown: answer }],
        edition: editionOf(question, answer),
      };
    });
  },
  idsAfter: answerIds,
  async readable({ database, actor }, sourceIds) {
    const rows = await rowsOf(database, sourceIds);
    const courseIds = rows.map(({ course_id }) => course_id);
    const access = await loadAccessByCourse(database, actor, courseIds);
    return new Map(
      rows
        .filter(({ course_id }) => belongs(access.get(course_id) ?? { kind: "outsider" }))
        .map(({ id, course_id, question, answer }) => [
          id,
          { courseId: course_id, title: question, edition: editionOf(question, answer) },
        ]),
    );
  },
});

async function rowsOf(database: Database, ids: readonly string[]) {
  return tablesOf<TutorTables>(database)
    .selectFrom("course_answers")
    .selectAll()
    .where("id", "in", ids)
    .execute();
}
