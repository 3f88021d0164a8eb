/** Reads and changes the rows of questions, for the operations of this slice. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { ownIdOf, seesPrivateRows } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { activitiesByIds } from "#slices/activities/api.ts";
import { loadAccessByCourse, teaches } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { isDeleted } from "./deleting/deleted-threads.ts";
import { loadVotes } from "./discussions/marks.ts";
import { decideSee } from "./policy.ts";
import type { Thread } from "./schema.ts";
import type { ForumTables, ThreadsTable } from "./tables.ts";
import { orderOf, type ThreadLife } from "./thread.ts";

export type Db = Kysely<ForumTables>;

/** The person who looks at questions, and what they may see. */
export interface Viewer {
  readonly personId: string;
  readonly seesOwnBallot: boolean;
  /** Whose votes, follows and "me too" are shown. Null in a view as someone else. */
  readonly marksOf: string | null;
  readonly teaches: (courseId: string) => boolean;
  readonly sees: (row: Pick<ThreadsTable, "course_id" | "asker_id" | "visibility">) => boolean;
}

/** `actor` as a viewer in these courses. */
export async function viewerIn(db: Db, actor: Actor, courseIds: Iterable<string>): Promise<Viewer> {
  const accessByCourse = await loadAccessByCourse(db, actor, courseIds);
  const courseAccessOf = (courseId: string) =>
    accessByCourse.get(courseId) ?? ({ kind: "outsider" } as const);
  const personId = actor.kind === "person" ? actor.personId : "";
  return {
    personId,
    seesOwnBallot: seesPrivateRows(actor),
    marksOf: ownIdOf(actor),
    teaches: (courseId) => teaches(courseAccessOf(courseId)),
    sees: ({ course_id, asker_id, visibility }) =>
      decideSee(courseAccessOf(course_id), { isOwn: asker_id === personId, visibility }).allowed,
  };
}

/** Whether the viewer may know who asked. Classmates don't if it is anonymous. */
function isAskerKnown(row: ThreadsTable, viewer: Viewer): boolean {
  if (isDeleted(row)) return false;
  return !row.anonymous || row.asker_id === viewer.personId || viewer.teaches(row.course_id);
}

/** The questions for the API as the viewer sees them, with all names loaded in one query. */
export async function threadsOf(db: Db, rows: readonly ThreadsTable[], viewer: Viewer): Promise<Thread[]> {
  if (rows.length === 0) return [];
  const people = await peopleByIds(
    db,
    rows.map((row) => row.asker_id),
  );
  const ids = rows.map((row) => row.id);
  const sames =
    viewer.marksOf === null
      ? []
      : await db
          .selectFrom("same_questions")
          .select("thread_id")
          .where("thread_id", "in", ids)
          .where("person_id", "=", viewer.marksOf)
          .execute();
  const targets = await targetsOf(db, rows);
  const discussions = rows.filter(({ kind }) => kind === "discussion");
  const votesFor = await loadVotes(db, discussions, viewer.marksOf);
  const workIds = discussions.flatMap((row) => (viewer.teaches(row.course_id) && row.assignment_id) || []);
  const drafts =
    workIds.length === 0 ? [] : (await activitiesByIds(db, workIds)).filter((work) => !work.published);
  const isDraft = (row: ThreadsTable) =>
    (row.visibility_before_hiding ?? row.visibility) === "staff" ||
    drafts.some(({ id }) => id === row.assignment_id);
  return rows.map((row) => {
    const target = row.merged_into === null ? undefined : targets.get(row.merged_into);
    return {
      threadId: row.id,
      courseId: row.course_id,
      asker: isAskerKnown(row, viewer)
        ? { personId: row.asker_id, name: people.get(row.asker_id)?.name ?? "" }
        : null,
      isOwn: row.asker_id === viewer.personId,
      visibility: row.visibility,
      anonymous: row.anonymous,
      materialId: row.material_id,
      page: row.page,
      assignmentId: row.assignment_id,
      title: row.title,
      body: row.body,
      state: row.state,
      waitingSince: row.waiting_since,
      replyCount: row.reply_count,
      sameCount: row.same_count,
      isSameAsMine: sames.some((same) => same.thread_id === row.id),
      isMerged: row.merged_into !== null,
      mergedInto: target !== undefined && viewer.sees(target) ? target.id : null,
      version: row.version,
      editedAt: row.edited_at,
      createdAt: row.created_at,
      updatedAt: row.updated_at,
      kind: row.kind ?? "question",
      isByStaff: row.by_staff === true,
      categoryId: row.category_id,
      isPinned: row.pinned_at !== null,
      hasPoll: row.poll !== null,
      isHidden: row.visibility_before_hiding !== null,
      ...votesFor(row.id),
      isDraft: row.kind === "discussion" && isDraft(row),
      isDeleted: isDeleted(row),
    };
  });
}

async function targetsOf(db: Db, rows: readonly ThreadsTable[]) {
  const ids = rows.flatMap(({ merged_into }) => (merged_into === null ? [] : [merged_into]));
  if (ids.length === 0) return new Map<string, never>();
  const targets = await db
    .selectFrom("threads")
    .select(["id", "course_id", "asker_id", "visibility"])
    .where("id", "in", ids)
    .execute();
  return new Map(targets.map((target) => [target.id, target]));
}

/** One question as the viewer sees it. */
export async function threadOf(db: Db, row: ThreadsTable, actor: Actor): Promise<Thread> {
  const viewer = await viewerIn(db, actor, [row.course_id]);
  const [thread] = await threadsOf(db, [row], viewer);
  return present(thread, "one row makes one thread");
}

interface NewThread {
  readonly id: string;
  readonly courseId: string;
  readonly personId: string;
  readonly life: ThreadLife;
  readonly now: number;
}

/** The columns of a new private thread that is about nothing in particular, without its text. */
export function newThreadRow({
  id,
  courseId,
  personId,
  life,
  now,
}: NewThread): Omit<ThreadsTable, "title" | "body"> {
  return {
    id,
    course_id: courseId,
    asker_id: personId,
    material_id: null,
    page: null,
    assignment_id: null,
    state: life.state,
    waiting_since: life.waitingSince,
    ...orderOf(life, now),
    reply_count: 0,
    created_at: now,
    updated_at: now,
    visibility: "staff",
    anonymous: false,
    same_count: 0,
    version: 1,
    edited_at: null,
    merged_into: null,
    state_before_merge: null,
    waiting_before_merge: null,
    shared_from: null,
    shared_until: null,
    kind: null,
    by_staff: null,
    category_id: null,
    pinned_at: null,
    poll: null,
    visibility_before_hiding: null,
  };
}

/** A question and its asker for events, which can leave the school and so never name an anonymous one. */
export function askerFacts(row: Pick<ThreadsTable, "id" | "asker_id" | "anonymous">) {
  return { threadId: row.id, askerId: row.anonymous ? null : row.asker_id };
}

export function lifeOf(row: Pick<ThreadsTable, "state" | "waiting_since">): ThreadLife {
  return { state: row.state, waitingSince: row.waiting_since };
}

/** The columns of a merged question that is independent again. It keeps its state, and the answers so far. */
export function separatedFrom(threadId: string, now: number) {
  return {
    merged_into: null,
    state_before_merge: null,
    waiting_before_merge: null,
    shared_from: threadId,
    shared_until: now,
  };
}

/** Changes the state of a question and those merged into it. Returns the new row. */
export async function moveThread(
  tx: Db,
  row: ThreadsTable,
  { life, now, replies = 0 }: { readonly life: ThreadLife; readonly now: number; readonly replies?: number },
): Promise<ThreadsTable> {
  const moved = {
    state: life.state,
    waiting_since: life.waitingSince,
    ...orderOf(life, now),
    updated_at: now,
  };
  const changes = { ...moved, reply_count: row.reply_count + replies };
  await tx.updateTable("threads").set(changes).where("id", "=", row.id).execute();
  await tx.updateTable("threads").set(moved).where("merged_into", "=", row.id).execute();
  return { ...row, ...changes };
}

/**
 * Everyone with this question, and the question under which they know it: the student who asked, students with merged
 * questions, and all who said "me too".
 */
export async function askersOf(tx: Db, row: ThreadsTable): Promise<readonly ReturnType<typeof askerFacts>[]> {
  const merged = await tx
    .selectFrom("threads")
    .select(["id", "asker_id", "anonymous"])
    .where("merged_into", "=", row.id)
    .orderBy("id")
    .execute();
  const sames =
    row.visibility === "class"
      ? await tx.selectFrom("same_questions").select("person_id").where("thread_id", "=", row.id).execute()
      : [];
  const found = [
    row,
    ...merged,
    ...sames.map(({ person_id }) => ({ id: row.id, asker_id: person_id, anonymous: false })),
  ];
  // People who asked twice are notified once.
  return found
    .filter(({ asker_id }, index) => found.findIndex((each) => each.asker_id === asker_id) === index)
    .map(askerFacts);
}
