/** What is copied with a course: the forum's settings, and the discussions that instructors started, without replies. */

import { z } from "zod";
import { copyChoice } from "#contributions/course-setup.ts";
import type { CopySource } from "#kernel/declare/course-life.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { requireUnchanged } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema, storedInstant } from "#kernel/schema/row-schema.ts";
import { activitiesByIds, deletedIdsIn } from "#slices/activities/api.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { gradedAs } from "../policy.ts";
import {
  attachmentBytesMax,
  attachmentsMax,
  Category,
  categoriesMax,
  categoryNameLengthMax,
  PollInput,
} from "../schema.ts";
import type { ForumTables } from "../tables.ts";
import { forumTables } from "../tables.ts";
import { discuss } from "../thread.ts";
import { type Db, newThreadRow } from "../threads.ts";
import { settingsRow } from "./settings.ts";

const choice = "discussions";
const part = coursePartFor<ForumTables>();

export const discussionsChoice = copyChoice({ name: choice, isDefault: true });

/** A graded discussion is copied with its assignment, and stays in the trash with it. */
async function staffDiscussions({ db, courseId, only }: CopySource<Db>) {
  const deletedIds = await deletedIdsIn(db, courseId);
  const rows = await db
    .selectFrom("threads")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("by_staff", "=", true)
    .where(isNotDeleted)
    .where("visibility", "=", "class")
    .orderBy("id")
    .execute();
  const isCopied = (activityId: string) =>
    only?.activityIds.includes(activityId) ?? !deletedIds.includes(activityId);
  return rows.filter((row) => isCopied(gradedAs(row) ?? ""));
}

const settings = part({
  choice,
  async read({ db, courseId }) {
    const row = await settingsRow(db, courseId);
    return row === undefined ? [] : [row];
  },
  idOf: () => null,
  portable: {
    name: "forum_settings",
    schema: rowSchema(forumTables.forum_settings, {
      categories: z
        .array(Category.extend({ name: lineField(categoryNameLengthMax, "Its name.") }))
        .max(categoriesMax),
    }),
    max: 1,
    needsInstructor: true,
    titleOf: () => "Forum settings",
    path: ({ courseId }) => `/courses/${courseId}/forum`,
    async remove({ tx, courseId }) {
      requireUnchanged(await settingsRow(tx, courseId));
      await tx.deleteFrom("forum_settings").where("course_id", "=", courseId).execute();
    },
  },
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
  withActivity: "always",
  read: staffDiscussions,
  idOf: (row) => row.id,
  portable: {
    name: "discussion_settings",
    schema: z.object({
      id: z.string(),
      assignment_id: z.string().nullable(),
      category_id: z.string().max(64).nullable(),
      pinned_at: storedInstant.nullable(),
      poll: PollInput.nullable(),
    }),
    max: 1,
    owners: ["discussion"],
    ownerOf: (row) => row.id,
    isForAssistants: true,
    // An ungraded discussion needs nothing but itself.
    requiredIdOf: (row) => row.assignment_id ?? row.id,
    async complete({ tx, newIdIfCopied }, { id, assignment_id, ...row }) {
      const copiedId = newIdIfCopied(assignment_id);
      const named = copiedId === null ? [] : await activitiesByIds(tx, [copiedId]);
      const assignment = named.find(({ kind }) => kind === "assignment");
      // A draft assignment already hides its discussion, so the thread can be set to "class". It then appears when the assignment
      // is published.
      const shown = assignment?.published === false && ({ visibility: "class" } as const);
      await tx
        .updateTable("threads")
        .set({ ...row, ...shown, assignment_id: assignment?.id ?? null })
        .where("id", "=", id)
        .execute();
    },
  },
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
  withActivity: "always",
  async read(source) {
    const ids = new Set((await staffDiscussions(source)).map(({ id }) => id));
    const all = source.db
      .selectFrom("threads")
      .select("id")
      .where("course_id", "=", source.courseId)
      .where("by_staff", "=", true);
    return (await threadFiles.list(source.db, { thread_id: all, reply_id: null })).filter(
      (row) => row.thread_id !== null && ids.has(row.thread_id),
    );
  },
  idOf: (row) => row.id,
  portable: {
    name: "discussion_files",
    schema: rowSchema(forumTables.thread_attachments, {
      reply_id: reset(null),
      bytes: z.int().max(attachmentBytesMax),
    }),
    max: attachmentsMax,
    owners: ["discussion"],
    ownerOf: (row) => row.thread_id,
  },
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
