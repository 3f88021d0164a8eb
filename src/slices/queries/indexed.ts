/** What search can find of questions: the question, and each answer separately. */
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, audienceOfPerson, audienceOfStaff } from "#slices/courses/api.ts";
import { queryAnswered, queryChanged, queryCreated, queryFollowedUp } from "./events.ts";
import { queriesSeenBy } from "./seen-queries.ts";
import { querySubject } from "./subjects.ts";
import type { AnswersTable, QueriesTable, QueriesTables } from "./tables.ts";

const kind = "query";

export const indexedQueries = searchable({
  kind,
  path: querySubject.path,
  changed: on([queryCreated, queryAnswered, queryFollowedUp, queryChanged], ({ queryId }) => queryId),
  async changes(database, sourceIds) {
    const db = tablesOf<QueriesTables>(database);
    const rows = await db.selectFrom("queries").selectAll().where("id", "in", sourceIds).execute();
    const answers = await db
      .selectFrom("answers")
      .selectAll()
      .where("query_id", "in", sourceIds)
      .orderBy("id")
      .execute();
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.map((sourceId): SourceChange => {
      const row = found.get(sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      return {
        ...{ kind, sourceId, change: "replace", part: "thread" },
        audiences: audiencesOf(row),
        entries: entriesOf(
          row,
          answers.filter((answer) => answer.query_id === row.id),
        ),
        edition: editionOf(row.title, row.body),
      };
    });
  },
  idsAfter: idsOf<QueriesTables>()("queries"),
  readable: ({ database, actor }, sourceIds) => queriesSeenBy(database, actor, sourceIds),
});

function audiencesOf(row: QueriesTable): string[] {
  const own = [audienceOfStaff(row.course_id), audienceOfPerson(row.asker_id)];
  return row.visibility === "class" ? [...own, audienceOfCourse(row.course_id)] : own;
}

function entriesOf(row: QueriesTable, answers: readonly AnswersTable[]) {
  return [
    { place: "", title: row.title, heading: "", body: plainText(row.body) },
    ...answers.map((answer) => ({
      place: `answer=${answer.id}`,
      title: row.title,
      heading: "",
      body: plainText(answer.body),
    })),
  ];
}
