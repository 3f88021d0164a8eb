/**
 * What search can find of threads: the thread, and each reply separately. Never a name, and nothing hidden.
 *
 * The first page is one part of the index. Each later reply is a part of its own, so that a new reply doesn't index
 * thousands again. Its id here is that of the thread, a slash, and its own.
 */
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
import {
  discussionStarted,
  queryAnswered,
  queryChanged,
  queryCreated,
  queryFollowedUp,
  queryReplied,
} from "./events.ts";
import type { Db } from "./queries.ts";
import { answersPerPage } from "./schema.ts";
import { queriesSeenBy } from "./seen-queries.ts";
import { querySubject } from "./subjects.ts";
import type { AnswersTable, QueriesTable, QueriesTables } from "./tables.ts";
import { answerRows, pageOfAnswer } from "./thread.ts";

const kind = "query";
const threadIdsAfter = idsOf<QueriesTables>()("queries");

export const indexedQueries = searchable({
  kind,
  path: querySubject.path,
  // Older nodes only tell of replies with `query.answered` and `query.followed_up`.
  changed: on(
    [queryCreated, discussionStarted, queryReplied, queryAnswered, queryFollowedUp, queryChanged],
    (event) => ("answerId" in event ? `${event.queryId}/${event.answerId}` : event.queryId),
  ),
  async changes(database, ids) {
    const changes: SourceChange[] = [];
    for (const id of ids) changes.push(...(await changesFor(tablesOf<QueriesTables>(database), id)));
    return changes;
  },
  async idsAfter(database, range) {
    const threadIds = await threadIdsAfter(database, range);
    if (threadIds.length === 0) return [];
    const replies = await tablesOf<QueriesTables>(database)
      .selectFrom("queries")
      .innerJoin("answers", "answers.query_id", "queries.id")
      .select(["query_id", "answers.id"])
      .where("queries.id", "in", threadIds)
      .where("answer_count", ">", answersPerPage)
      .orderBy("answers.id")
      .execute();
    const byThread = Map.groupBy(replies, (reply) => reply.query_id);
    return threadIds.flatMap((threadId) => [
      threadId,
      ...(byThread.get(threadId) ?? []).slice(answersPerPage).map(({ id }) => `${threadId}/${id}`),
    ]);
  },
  readable: queriesSeenBy,
});

async function changesFor(db: Db, id: string): Promise<SourceChange[]> {
  const [sourceId = "", answerId] = id.split("/");
  const row = await db.selectFrom("queries").selectAll().where("id", "=", sourceId).executeTakeFirst();
  if (row === undefined) return [{ kind, sourceId, change: "remove" }];
  const replacing = { kind, sourceId, change: "replace", audiences: audiencesOf(row) } as const;
  const firstPage = async (): Promise<SourceChange> => ({
    ...replacing,
    part: "thread",
    entries: [
      { place: "", title: row.title, heading: "", body: plainText(row.body), authorId: row.asker_id },
      ...entriesOf(await answerRows(db, row.id, 1), row.title),
    ],
    edition: editionOf(row.title, row.body),
  });
  if (answerId === undefined) return [await firstPage()];
  // Erasing a reply moves later ones forward, so one on the first page can still have a part of its own.
  if ((await pageOfAnswer(db, row.id, answerId)) === 1)
    return [{ ...replacing, part: answerId, entries: [] }, await firstPage()];
  const answers = await db.selectFrom("answers").selectAll().where("id", "=", answerId).execute();
  // Without the title, it stays right when the thread is edited or erased.
  return [{ ...replacing, part: answerId, entries: entriesOf(answers, "") }];
}

function audiencesOf(row: QueriesTable): string[] {
  const own = [audienceOfStaff(row.course_id), audienceOfPerson(row.asker_id)];
  return row.visibility === "class" ? [...own, audienceOfCourse(row.course_id)] : own;
}

function entriesOf(answers: readonly AnswersTable[], title: string) {
  return answers
    .filter((answer) => answer.hidden_at == null)
    .map((answer) => ({
      place: `answer=${answer.id}`,
      title,
      heading: "",
      body: plainText(answer.body),
      authorId: answer.author_id,
    }));
}
