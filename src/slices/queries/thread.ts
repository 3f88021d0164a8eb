/** A thread with one page of its replies, as far as the viewer may read them. */
import { present } from "#base/assert.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { namesOf } from "#slices/identity/api.ts";
import { describeAnswers } from "./answers/describe-answers.ts";
import { attachmentOf, queryFiles } from "./attachments/attachments.ts";
import { isFollowing } from "./forum/marks.ts";
import { loadPoll } from "./forum/polls.ts";
import { type Db, queriesOf, type Viewer, viewerIn } from "./queries.ts";
import { answeringMsMax, answersPerPage, endorsedMax, type QueryThread } from "./schema.ts";
import type { AnswersTable, QueriesTable } from "./tables.ts";

/** Which replies to show: a page from 1, or the page with a reply. By default, the first page. */
export interface PageChoice {
  readonly page?: number | undefined;
  readonly answerId?: string | undefined;
}

/** A thread as `actor` sees it. */
export async function threadOf(
  db: Db,
  row: QueriesTable,
  actor: Actor,
  now: number,
  choice: PageChoice = {},
): Promise<QueryThread> {
  const viewer = await viewerIn(db, actor, [row.course_id]);
  const query = present((await queriesOf(db, [row], viewer))[0], "one row makes one query");
  const pageCount = Math.max(1, Math.ceil(row.answer_count / answersPerPage));
  const page = pageCount === 1 ? 1 : Math.min(await pageNumber(db, row.id, choice), pageCount);
  const shown = [
    ...(await answerRows(db, row.id, page)),
    ...(page === 1 ? await sharedAnswers(db, row) : []),
  ];
  const endorsed =
    pageCount === 1
      ? []
      : (await endorsedRows(db, row.id)).filter(({ id }) => !shown.some((each) => each.id === id));
  const answers = await describeAnswers(db, row, [...shown, ...endorsed], viewer);
  const isStaff = viewer.teaches(row.course_id);
  const merged = isStaff ? await mergedRows(db, row.id) : [];
  const answering = isStaff ? await othersAnswering(db, row.id, viewer, now) : [];
  const nameOf = await namesOf(db, [...merged.map(({ asker_id }) => asker_id), ...answering]);
  const person = (personId: string) => ({ personId, name: nameOf(personId) });
  return {
    query,
    attachments: (await queryFiles.list(db, { query_id: row.id, answer_id: null })).map(attachmentOf),
    answers: answers.slice(0, shown.length).sort((one, other) => (one.answerId < other.answerId ? -1 : 1)),
    endorsedElsewhere: answers.slice(shown.length),
    page,
    pageCount,
    poll: await loadPoll(db, row, viewer),
    isFollowing: await isFollowing(db, {
      course_id: row.course_id,
      post_id: row.id,
      person_id: viewer.personId,
    }),
    merged: merged.map(({ id, title, asker_id }) => ({ queryId: id, title, asker: person(asker_id) })),
    answering: answering.map(person),
  };
}

/** The page of a reply, from 1. */
export async function pageOfAnswer(db: Db, queryId: string, answerId: string): Promise<number> {
  const { count } = await db
    .selectFrom("answers")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("query_id", "=", queryId)
    .where("id", "<", answerId)
    .executeTakeFirstOrThrow();
  return Math.floor(Number(count) / answersPerPage) + 1;
}

async function pageNumber(db: Db, queryId: string, { page, answerId }: PageChoice): Promise<number> {
  return page ?? (answerId === undefined ? 1 : pageOfAnswer(db, queryId, answerId));
}

/** The replies on one page, earliest first. */
export function answerRows(db: Db, queryId: string, page: number): Promise<AnswersTable[]> {
  return db
    .selectFrom("answers")
    .selectAll()
    .where("query_id", "=", queryId)
    .orderBy("id")
    .limit(answersPerPage)
    .offset((page - 1) * answersPerPage)
    .execute();
}

/** The endorsed answers to a question. */
export function endorsedRows(db: Db, queryId: string): Promise<AnswersTable[]> {
  return db
    .selectFrom("answers")
    .selectAll()
    .where("query_id", "=", queryId)
    .where("endorsed_by", "is not", null)
    .orderBy("id")
    .limit(endorsedMax)
    .execute();
}

/**
 * Instructors' answers to the question that this one was merged into. Nothing else of it, because it may be private to
 * another student.
 */
async function sharedAnswers(db: Db, row: QueriesTable): Promise<AnswersTable[]> {
  const from = row.merged_into ?? row.shared_from;
  if (from === null) return [];
  const until = row.merged_into === null ? row.shared_until : null;
  let select = db
    .selectFrom("answers")
    .selectAll()
    .where("query_id", "=", from)
    .where("author_role", "=", "staff")
    .orderBy("id")
    .limit(answersPerPage);
  if (until !== null) select = select.where("created_at", "<=", until);
  return select.execute();
}

function mergedRows(db: Db, queryId: string) {
  return db
    .selectFrom("queries")
    .select(["id", "title", "asker_id"])
    .where("merged_into", "=", queryId)
    .orderBy("id")
    .execute();
}

async function othersAnswering(
  db: Db,
  queryId: string,
  { personId }: Viewer,
  now: number,
): Promise<string[]> {
  const rows = await db
    .selectFrom("query_answering")
    .select("person_id")
    .where("query_id", "=", queryId)
    .where("person_id", "!=", personId)
    .where("since", ">", now - answeringMsMax)
    .orderBy("since")
    .execute();
  return rows.map(({ person_id }) => person_id);
}
