import type { Kysely, Selectable, SelectQueryBuilder } from "kysely";
import { z } from "zod";
import type { Actor } from "#kernel/declare/actor.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { assignmentIdField, hiddenTaskIds } from "#slices/assignments/api.ts";
import { closedAmong, courseIdField, coursesOf, loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { materialIdField } from "#slices/materials/api.ts";
import { listsThreads } from "./policy.ts";
import { categoryIdField, Thread, ThreadKind, ThreadState } from "./schema.ts";
import { type ForumTables, operation, type ThreadsTable } from "./tables.ts";
import { threadsOf, viewerIn } from "./threads.ts";

/**
 * Lists questions, longest waiting first. Instructors get all questions of their courses, students their own and those
 * shared with the class. Without a course, admins get what they'd see if they weren't admins. During closed-book
 * work, students only get their private questions of that course.
 */
export const listThreads = operation({
  name: "forum.listThreads",
  grpcMethod: "GetQueries",
  summary: "Lists the questions and discussions in your courses, or your own.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField.optional(),
    state: ThreadState.optional().meta({
      description: "`open` leaves out questions that a moderator has hidden.",
    }),
    whose: z.enum(["all", "mine", "class"]).default("all").meta({
      description: "`mine` returns your own questions, `class` those that the whole class can see.",
    }),
    materialId: materialIdField
      .optional()
      .meta({ description: "Return only questions about this material." }),
    assignmentId: assignmentIdField
      .optional()
      .meta({ description: "Return only questions about this assignment." }),
    kind: ThreadKind.optional(),
    categoryId: categoryIdField.optional(),
    pinned: z.boolean().optional().meta({ description: "Return only pinned threads, or only the others." }),
    order: z.enum(["waiting", "recent"]).default("waiting").meta({
      description:
        "`waiting`: unanswered questions first, longest waiting on top. `recent`: latest activity first.",
    }),
    ...pageFields,
  }),
  output: pageOf(Thread),
  policy: listsThreads,
  async handle({ input, actor, db, now, slices }) {
    const { taught, studied } = await visibleCourses(db, actor, input.courseId);
    if (taught.length + studied.length === 0) return { items: [], nextCursor: null };
    const personId = actor.kind === "person" ? actor.personId : "";
    let select = db
      .selectFrom("threads")
      .selectAll()
      // Leaves out empty lists, because `in ()` isn't valid everywhere.
      .where((each) =>
        each.or([
          ...(taught.length > 0 ? [each("course_id", "in", taught)] : []),
          ...(studied.length > 0
            ? [
                each.and([
                  each("course_id", "in", studied),
                  each.or([each("asker_id", "=", personId), each("visibility", "=", "class")]),
                ]),
              ]
            : []),
        ]),
      );
    const closed = await closedAmong(
      { database: db, actor, now, slices },
      studied.map((courseId) => ({ courseId })),
    );
    for (const { courseId } of closed)
      select = select.where((each) =>
        each.or([each("course_id", "!=", courseId), each("visibility", "=", "staff")]),
      );
    // Merged questions only appear in the lists of the students who asked them.
    select = select.where((each) =>
      each.or([each("merged_into", "is", null), each("asker_id", "=", personId)]),
    );
    if (input.whose === "mine") select = select.where("asker_id", "=", personId);
    if (input.whose === "class") select = select.where("visibility", "=", "class");
    if (input.materialId !== undefined) select = select.where("material_id", "=", input.materialId);
    if (input.assignmentId !== undefined) select = select.where("assignment_id", "=", input.assignmentId);
    if (input.state !== undefined) select = select.where("state", "=", input.state);
    if (input.state === "open") select = select.where("visibility_before_hiding", "is", null);
    const hidden = await hiddenTaskIds({ database: db, actor, now }, studied);
    if (hidden.length > 0)
      select = select
        .where("id", "not in", hidden)
        .where((each) =>
          each.or([
            each("kind", "is", null),
            each("assignment_id", "is", null),
            each("assignment_id", "not in", hidden),
          ]),
        );
    if (input.kind !== undefined)
      select = select.where("kind", input.kind === "question" ? "is" : "is not", null);
    if (input.categoryId !== undefined) select = select.where("category_id", "=", input.categoryId);
    if (input.pinned !== undefined) select = select.where("pinned_at", input.pinned ? "is not" : "is", null);
    const page = await (input.order === "recent" ? latestFirst : longestWaitingFirst)(select, input);
    const viewer = await viewerIn(
      db,
      actor,
      page.items.map((row) => row.course_id),
    );
    return { items: await threadsOf(db, page.items, viewer), nextCursor: page.nextCursor };
  },
});

type Threads = SelectQueryBuilder<ForumTables, "threads", Selectable<ThreadsTable>>;
type Range = { readonly limit: number; readonly cursor?: string | undefined };

async function longestWaitingFirst(threads: Threads, { limit, cursor }: Range) {
  let select = threads.orderBy("state_rank").orderBy("order_key").orderBy("id");
  if (cursor !== undefined) {
    const [rank, key, id] = decodeCursor(cursor, ["integer", "integer", "text"]);
    select = select.where(({ eb, refTuple, tuple }) =>
      eb(refTuple("state_rank", "order_key", "id"), ">", tuple(rank as ThreadsTable["state_rank"], key, id)),
    );
  }
  const rows = await select.limit(limit + 1).execute();
  return cutPage(
    rows,
    limit,
    (row) => [row.state_rank, row.order_key, row.id],
    (row) => row,
  );
}

async function latestFirst(threads: Threads, { limit, cursor }: Range) {
  let select = threads.orderBy("updated_at", "desc").orderBy("id", "desc");
  if (cursor !== undefined) {
    const [at, id] = decodeCursor(cursor, ["integer", "text"]);
    select = select.where(({ eb, refTuple, tuple }) => eb(refTuple("updated_at", "id"), "<", tuple(at, id)));
  }
  const rows = await select.limit(limit + 1).execute();
  return cutPage(
    rows,
    limit,
    (row) => [row.updated_at, row.id],
    (row) => row,
  );
}

/** The courses where the actor sees all questions, and those where only their own. */
async function visibleCourses(
  db: Kysely<ForumTables>,
  actor: Actor,
  courseId: string | undefined,
): Promise<{ readonly taught: readonly string[]; readonly studied: readonly string[] }> {
  if (courseId !== undefined) {
    const seesAll = teaches(await loadCourseAccess(db, actor, courseId));
    return seesAll ? { taught: [courseId], studied: [] } : { taught: [], studied: [courseId] };
  }
  const courses = await coursesOf(db, actor);
  const idsOf = (wanted: readonly string[]) =>
    courses.filter(({ role }) => wanted.includes(role)).map((course) => course.courseId);
  return { taught: idsOf(["instructor", "teaching_assistant"]), studied: idsOf(["student"]) };
}
