/** Discussions in imports and exports: only what instructors have written to start them, and no replies. */

import { emptyPortableItem, portableKindFor } from "#contributions/portable.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseImageExporter, importCourseImages } from "#slices/courses/api.ts";
import { queryFiles } from "../attachments/attachments.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { discussionStarted, queryChanged } from "../events.ts";
import { type Db, newThreadRow } from "../queries.ts";
import { discuss } from "../query.ts";
import { bodyLengthMax } from "../schema.ts";
import { querySubject } from "../subjects.ts";
import type { QueriesTables } from "../tables.ts";

const byStaff = (db: Db, courseId: string) =>
  db
    .selectFrom("queries")
    .where("course_id", "=", courseId)
    .where("by_staff", "=", 1)
    .where(isNotDeleted)
    .orderBy("id");

export const portableDiscussions = portableKindFor<QueriesTables>()({
  kind: "discussion",
  textLengthMax: bodyLengthMax,
  path: querySubject.path,
  async add(step, item) {
    const { tx, courseId, actor, now, emit } = step;
    const body = (await importCourseImages(step, item)) || item.title;
    await tx
      .insertInto("queries")
      .values({
        ...newThreadRow({ id: item.id, courseId, personId: changedBy(actor), life: discuss(), now }),
        title: item.title,
        body,
        // Threads have no drafts, but their author can show them to the class later.
        visibility: item.isPublished ? "class" : "staff",
        kind: "discussion",
        by_staff: 1,
      })
      .execute();
    emit(discussionStarted, { queryId: item.id, courseId });
  },
  async remove(step, queryId) {
    const { tx, courseId, emit } = step;
    const row = await byStaff(tx, courseId)
      .select("answer_count")
      .where("id", "=", queryId)
      .executeTakeFirst();
    if (row === undefined) return;
    if (row.answer_count > 0) throw new Refusal("failed_precondition", "People have replied to it.");
    await queryFiles.drop(step, { query_id: queryId });
    await tx.deleteFrom("query_revisions").where("query_id", "=", queryId).execute();
    await tx.deleteFrom("queries").where("id", "=", queryId).execute();
    emit(queryChanged, { queryId, courseId });
  },
  existing: (db, courseId) => byStaff(db, courseId).select("id").execute(),
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    return (await byStaff(db, courseId).selectAll().execute()).map((row) => ({
      ...emptyPortableItem,
      id: row.id,
      title: row.title,
      ...withImages(row.body),
      isPublished: row.visibility === "class",
    }));
  },
});
