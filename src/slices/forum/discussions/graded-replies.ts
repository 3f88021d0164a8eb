/** In a graded discussion, a student's replies are their submission. Rubrics, due dates and the gradebook then just work. */

import { taskFiles } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { workContents } from "#slices/activities/api.ts";
import { submitText, type TextSubmitting } from "#slices/assignments/api.ts";
import { changedBy, type InCourse, studies } from "#slices/courses/api.ts";
import { gradedAs } from "../policy.ts";
import { threadSubject } from "../subjects.ts";
import type { ForumTables, ThreadsTable } from "../tables.ts";
import type { Db } from "../threads.ts";

/** Submits a student's replies again, with their files, after they have added or edited one. Does nothing in other threads. */
export async function submitReplies(
  context: TextSubmitting & { readonly tx: Db; readonly found: InCourse },
  row: ThreadsTable,
): Promise<void> {
  const assignmentId = gradedAs(row);
  if (assignmentId === null || !studies(context.found.access)) return;
  const replies = await context.tx
    .selectFrom("replies")
    .select(["id", "body"])
    .where("thread_id", "=", row.id)
    .where("author_id", "=", changedBy(context.actor))
    .where("hidden_at", "is", null)
    .orderBy("id")
    .execute();
  const files = await context.tx
    .selectFrom("thread_attachments")
    .selectAll()
    .where("thread_id", "=", row.id)
    .orderBy("id")
    .execute();
  const path = threadSubject.path({ courseId: row.course_id, id: row.id });
  const text = replies
    .map(({ id, body }, at) => `[Reply ${at + 1}](${path}#reply=${id})\n\n${body}`)
    .join("\n\n");
  await submitText(context, assignmentId, {
    text,
    files: files.filter((file) => replies.some(({ id }) => id === file.reply_id)),
  });
}

/** The files of a graded discussion's first post. */
export const discussionFiles = taskFiles(async (database, { courseId, id }) => {
  const rows = await tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .innerJoin("thread_attachments", "thread_id", "threads.id")
    .selectAll("thread_attachments")
    .where("threads.course_id", "=", courseId)
    .where("assignment_id", "=", id)
    .where("threads.kind", "=", "discussion")
    .where("thread_attachments.reply_id", "is", null)
    .orderBy("thread_attachments.id")
    .execute();
  return rows.map(fileOf);
});

/**
 * The discussions that count as part of an assignment's content. Replies are submissions, so closing or changing the discussion
 * changes the assignment.
 */
export const discussionPrompts = workContents(({ database }, courseId, workIds) =>
  tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .select(["id", "title", "body", "state", "visibility", "merged_into"])
    .where("course_id", "=", courseId)
    .where("kind", "=", "discussion")
    .where("assignment_id", "in", ["", ...workIds])
    .orderBy("id")
    .execute()
    .then((rows) => rows.map(({ state, ...row }) => [row, state === "closed"])),
);
