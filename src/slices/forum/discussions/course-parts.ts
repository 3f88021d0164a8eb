/** What is copied with a course: the forum's settings, and the discussions that instructors started, without replies. */

import { copyChoice } from "#contributions/course-setup.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import type { ForumTables } from "../tables.ts";
import { discuss } from "../thread.ts";
import { type Db, newThreadRow } from "../threads.ts";
import { settingsRow } from "./settings.ts";

const choice = "discussions";
const part = coursePartFor<ForumTables>();

export const discussionsChoice = copyChoice({ name: choice, isDefault: true });

const staffDiscussions = (db: Db, courseId: string) =>
  db
    .selectFrom("threads")
    .where("course_id", "=", courseId)
    .where("by_staff", "=", true)
    .where(isNotDeleted)
    .where("visibility", "=", "class");

const settings = part({
  choice,
  async read({ db, courseId }) {
    const row = await settingsRow(db, courseId);
    return row === undefined ? [] : [row];
  },
  idOf: () => null,
  async write({ tx, courseId, by, now }, rows) {
    for (const row of rows)
      await tx
        .insertInto("forum_settings")
        .values({ ...row, course_id: courseId, version: 1, updated_by: by, updated_at: now })
        .execute();
  },
});

const discussions = part({
  choice,
  isItem: true,
  read: async ({ db, courseId }) => staffDiscussions(db, courseId).selectAll().orderBy("id").execute(),
  idOf: (row) => row.id,
  async write({ tx, courseId, by, now, newIdOf, newIdIfCopied, relinked }, rows) {
    for (const row of rows)
      await tx
        .insertInto("threads")
        .values({
          ...newThreadRow({ id: newIdOf(row.id), courseId, personId: by, life: discuss(), now }),
          title: row.title,
          body: relinked(row.body),
          visibility: "class",
          assignment_id: newIdIfCopied(row.assignment_id),
          kind: row.kind,
          by_staff: true,
          category_id: row.category_id,
          pinned_at: row.pinned_at,
          poll: row.poll,
        })
        .execute();
  },
});

const files = part({
  choice,
  read: async ({ db, courseId }) =>
    threadFiles.list(db, { thread_id: staffDiscussions(db, courseId).select("id"), reply_id: null }),
  idOf: (row) => row.id,
  async write(step, rows) {
    for (const row of rows)
      await threadFiles.insert(step, {
        ...row,
        id: step.newIdOf(row.id),
        course_id: step.courseId,
        thread_id: step.newIdIfCopied(row.thread_id),
        added_by: step.by,
      });
  },
});

export const forumParts = [settings, discussions, files];
