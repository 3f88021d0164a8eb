/** Endorsed answers as sources for the tutor. They have no names, and search shows their threads instead. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, loadAccessByCourse, takesPart } from "#slices/courses/api.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { queryAnswered, queryChanged } from "../events.ts";
import { querySubject } from "../subjects.ts";
import type { QueriesTables } from "../tables.ts";

const kind = "endorsed_answer";

/** A source is a question with its endorsed answers. */
export const indexedEndorsedAnswers = searchable({
  kind,
  isUnlisted: true,
  path: querySubject.path,
  changed: on([queryAnswered, queryChanged], ({ queryId }) => queryId),
  async changes(database, sourceIds) {
    const sources = await endorsedIn(database, sourceIds);
    return sourceIds.map((sourceId): SourceChange => {
      const source = sources.get(sourceId);
      if (source === undefined) return { kind, sourceId, change: "remove" };
      const { courseId, title, answers, edition } = source;
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(courseId)],
        entries: answers.map(({ id, body }) => ({
          place: `answer=${id}`,
          title,
          heading: "",
          body: plainText(body),
          markdown: body,
        })),
        edition,
      };
    });
  },
  idsAfter: idsOf<QueriesTables>()("queries"),
  async readable({ database, actor }, sourceIds) {
    const sources = [...(await endorsedIn(database, sourceIds))];
    const access = await loadAccessByCourse(
      database,
      actor,
      sources.map(([, { courseId }]) => courseId),
    );
    return new Map(
      sources.filter(([, { courseId }]) => takesPart(access.get(courseId) ?? { kind: "outsider" })),
    );
  },
  async authorsOf(database, sourceIds) {
    const sources = [...(await endorsedIn(database, sourceIds)).values()];
    // The title is from the person who asked.
    return sources.flatMap(({ answers }) => answers.flatMap((row) => [row.asker_id, row.author_id]));
  },
});

/** Only what the whole class sees. Questions about assignments are left out, because the tutor must not give solutions. */
async function endorsedIn(database: Database, queryIds: readonly string[]) {
  const rows = await tablesOf<QueriesTables>(database)
    .selectFrom("answers")
    .innerJoin("queries", "queries.id", "answers.query_id")
    .select(["answers.id", "answers.body", "answers.version", "query_id", "course_id", "title"])
    .select(["asker_id", "author_id"])
    .where("query_id", "in", queryIds)
    .where("endorsed_by", "is not", null)
    .where("visibility", "=", "class")
    .where("assignment_id", "is", null)
    .where(isNotDeleted)
    .orderBy("answers.id")
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.query_id)].map(([queryId, answers]) => {
      const { course_id: courseId = "", title = "" } = answers[0] ?? {};
      const edition = editionOf(title, ...answers.flatMap(({ id, version }) => [id, version]));
      return [queryId, { courseId, title, answers, edition }];
    }),
  );
}
