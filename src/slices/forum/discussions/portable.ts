/** Discussions in imports and exports: only what instructors have written to start them, and no replies. */

import { dependentItems, emptyPortableItem, portableKindFor } from "#contributions/portable.ts";
import { tablesOf } from "#engines/store/port.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { deletedIdsIn } from "#slices/activities/api.ts";
import { courseImageExporter, importCourseImages } from "#slices/courses/api.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { discussionStarted, threadChanged } from "../events.ts";
import { gradedAs } from "../policy.ts";
import { bodyLengthMax } from "../schema.ts";
import { threadSubject } from "../subjects.ts";
import type { ForumTables } from "../tables.ts";
import { discuss } from "../thread.ts";
import { type Db, newThreadRow } from "../threads.ts";

const byStaff = (db: Db, courseId: string) =>
  db
    .selectFrom("threads")
    .where("course_id", "=", courseId)
    .where("by_staff", "=", true)
    .where(isNotDeleted)
    .orderBy("id");

/** A graded discussion is in the trash with its assignment. Then it isn't exported, and can be imported again with that. */
async function outsideTrash(db: Db, courseId: string) {
  const deletedIds = await deletedIdsIn(db, courseId);
  const rows = await byStaff(db, courseId).selectAll().execute();
  return rows.filter((row) => !deletedIds.includes(gradedAs(row) ?? ""));
}

/** Its assignment decides who sees a graded discussion. */
export const discussionsOfWork = dependentItems((database, { courseId, id }) =>
  byStaff(tablesOf<ForumTables>(database), courseId)
    .select("id")
    .where("kind", "=", "discussion")
    .where("assignment_id", "=", id)
    .execute(),
);

export const portableDiscussions = portableKindFor<ForumTables>()({
  kind: "discussion",
  textLengthMax: bodyLengthMax,
  path: threadSubject.path,
  async add(step, item) {
    const { tx, courseId, actor, now, emit } = step;
    const body = (await importCourseImages(step, item)) || item.title;
    await tx
      .insertInto("threads")
      .values({
        ...newThreadRow({ id: item.id, courseId, personId: changedBy(actor), life: discuss(), now }),
        title: item.title,
        body,
        // A thread has no draft, but staff can show it to the class later.
        visibility: item.isPublished ? "class" : "staff",
        kind: "discussion",
        by_staff: true,
      })
      .execute();
    emit(discussionStarted, { threadId: item.id, courseId });
  },
  async remove(step, threadId) {
    const { tx, courseId, emit } = step;
    const row = await byStaff(tx, courseId)
      .select("reply_count")
      .where("id", "=", threadId)
      .executeTakeFirst();
    if (row === undefined) return;
    if (row.reply_count > 0) throw new Refusal("failed_precondition", "People have replied to it.");
    const ballots = tx
      .selectFrom("forum_ballots")
      .select("id")
      .where("course_id", "=", courseId)
      .where("post_id", "=", threadId);
    if (await ballots.limit(1).executeTakeFirst())
      throw new Refusal("failed_precondition", "People have voted in its poll.");
    await threadFiles.drop(step, { thread_id: threadId });
    await tx.deleteFrom("thread_revisions").where("thread_id", "=", threadId).execute();
    await tx.deleteFrom("threads").where("id", "=", threadId).execute();
    emit(threadChanged, { threadId, courseId });
  },
  existing: outsideTrash,
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    return (await outsideTrash(db, courseId)).map((row) => ({
      ...emptyPortableItem,
      id: row.id,
      title: row.title,
      ...withImages(row.body),
      isPublished: row.visibility === "class",
    }));
  },
});
