/** A thread with one page of its replies, as far as the viewer may read them. */
import { present } from "#base/assert.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { namesOf } from "#slices/identity/api.ts";
import { attachmentOf, threadFiles } from "./attachments/attachments.ts";
import { isFollowing } from "./discussions/marks.ts";
import { loadPoll } from "./discussions/polls.ts";
import { describeReplies } from "./replies/describe-replies.ts";
import { answeringMsMax, endorsedMax, repliesPerPage, type ThreadDetail } from "./schema.ts";
import type { RepliesTable, ThreadsTable } from "./tables.ts";
import { type Db, threadsOf, type Viewer, viewerIn } from "./threads.ts";

/** Which replies to show: a page from 1, or the page with a reply. By default, the first page. */
export interface PageChoice {
  readonly page?: number | undefined;
  readonly replyId?: string | undefined;
}

/** A thread as `actor` sees it. */
export async function threadDetailOf(
  db: Db,
  row: ThreadsTable,
  actor: Actor,
  now: number,
  choice: PageChoice = {},
): Promise<ThreadDetail> {
  const viewer = await viewerIn(db, actor, [row.course_id]);
  const thread = present((await threadsOf(db, [row], viewer))[0], "one row makes one thread");
  const pageCount = Math.max(1, Math.ceil(row.reply_count / repliesPerPage));
  const page = pageCount === 1 ? 1 : Math.min(await pageNumber(db, row.id, choice), pageCount);
  const shown = [...(await replyRows(db, row.id, page)), ...(page === 1 ? await sharedReplies(db, row) : [])];
  const endorsed =
    pageCount === 1
      ? []
      : (await endorsedRows(db, row.id)).filter(({ id }) => !shown.some((each) => each.id === id));
  const replies = await describeReplies(db, row, [...shown, ...endorsed], viewer);
  const isStaff = viewer.teaches(row.course_id);
  const merged = isStaff ? await mergedRows(db, row.id) : [];
  const answering = isStaff ? await othersAnswering(db, row.id, viewer, now) : [];
  const nameOf = await namesOf(db, [...merged.map(({ asker_id }) => asker_id), ...answering]);
  const person = (personId: string) => ({ personId, name: nameOf(personId) });
  return {
    thread,
    attachments: (await threadFiles.list(db, { thread_id: row.id, reply_id: null })).map((file) =>
      attachmentOf(file, thread.asker !== null),
    ),
    replies: replies.slice(0, shown.length).sort((one, other) => (one.replyId < other.replyId ? -1 : 1)),
    endorsedElsewhere: replies.slice(shown.length),
    page,
    pageCount,
    poll: await loadPoll(db, row, viewer),
    isFollowing:
      viewer.marksOf !== null &&
      (await isFollowing(db, {
        course_id: row.course_id,
        post_id: row.id,
        person_id: viewer.marksOf,
      })),
    merged: merged.map(({ id, title, asker_id }) => ({ threadId: id, title, asker: person(asker_id) })),
    answering: answering.map(person),
  };
}

/** The page of a reply, from 1. */
export async function pageOfReply(db: Db, threadId: string, replyId: string): Promise<number> {
  const { count } = await db
    .selectFrom("replies")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("thread_id", "=", threadId)
    .where("id", "<", replyId)
    .executeTakeFirstOrThrow();
  return Math.floor(Number(count) / repliesPerPage) + 1;
}

async function pageNumber(db: Db, threadId: string, { page, replyId }: PageChoice): Promise<number> {
  return page ?? (replyId === undefined ? 1 : pageOfReply(db, threadId, replyId));
}

/** The replies on one page, earliest first. */
export function replyRows(db: Db, threadId: string, page: number): Promise<RepliesTable[]> {
  return db
    .selectFrom("replies")
    .selectAll()
    .where("thread_id", "=", threadId)
    .orderBy("id")
    .limit(repliesPerPage)
    .offset((page - 1) * repliesPerPage)
    .execute();
}

/** The endorsed answers to a question. */
export function endorsedRows(db: Db, threadId: string): Promise<RepliesTable[]> {
  return db
    .selectFrom("replies")
    .selectAll()
    .where("thread_id", "=", threadId)
    .where("endorsed_by", "is not", null)
    .orderBy("id")
    .limit(endorsedMax)
    .execute();
}

/**
 * Instructors' answers to the question that this one was merged into. Nothing else of it, because it may be private to
 * another student.
 */
async function sharedReplies(db: Db, row: ThreadsTable): Promise<RepliesTable[]> {
  const from = row.merged_into ?? row.shared_from;
  if (from === null) return [];
  const until = row.merged_into === null ? row.shared_until : null;
  let select = db
    .selectFrom("replies")
    .selectAll()
    .where("thread_id", "=", from)
    .where("author_role", "=", "staff")
    .orderBy("id")
    .limit(repliesPerPage);
  if (until !== null) select = select.where("created_at", "<=", until);
  return select.execute();
}

function mergedRows(db: Db, threadId: string) {
  return db
    .selectFrom("threads")
    .select(["id", "title", "asker_id"])
    .where("merged_into", "=", threadId)
    .orderBy("id")
    .execute();
}

async function othersAnswering(
  db: Db,
  threadId: string,
  { personId }: Viewer,
  now: number,
): Promise<string[]> {
  const rows = await db
    .selectFrom("thread_answering")
    .select("person_id")
    .where("thread_id", "=", threadId)
    .where("person_id", "!=", personId)
    .where("since", ">", now - answeringMsMax)
    .orderBy("since")
    .execute();
  return rows.map(({ person_id }) => person_id);
}
