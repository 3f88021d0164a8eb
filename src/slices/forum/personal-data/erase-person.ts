/**
 * Deletes the questions of someone who is being erased. If others have answered, an empty question stays above the
 * answers. Comments by students are deleted. Answers and discussions by instructors stay, without a name.
 */
import { type EraseStep, erasedPersonId, rowErasureFor } from "#kernel/declare/person-life.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { emptiedColumns } from "../deleting/deleted-threads.ts";
import { dropMarks } from "../discussions/marks.ts";
import { threadChanged } from "../events.ts";
import type { ForumTables, RepliesTable } from "../tables.ts";

/** The title of a question whose author was erased. */
const erasedTitle = "Erased";
const rowsAtOnce = 300;

type Step = EraseStep<ForumTables>;
const rowErasure = rowErasureFor<ForumTables>();

export const eraseThread = rowErasure(async (step, [id = ""], personId) => {
  const { tx, emit, count } = step;
  const thread = await tx
    .selectFrom("threads")
    .selectAll()
    .where("id", "=", id)
    .where("asker_id", "=", personId)
    .executeTakeFirst();
  if (thread === undefined) return false;
  if (thread.by_staff) {
    await tx.updateTable("threads").set({ asker_id: erasedPersonId }).where("id", "=", id).execute();
    count({ rows: 1 });
    return false;
  }
  if (await dropMarks(tx, thread.course_id, id)) return true;
  if (await dropFiles(step, id, null, personId)) return true;
  if (await dropRevisions(step, id, null)) return true;
  const own = await tx
    .selectFrom("replies")
    .select(["id", "author_role"])
    .where("thread_id", "=", id)
    .where("author_id", "=", personId)
    .where("author_role", "!=", "staff")
    .limit(1)
    .execute();
  for (const reply of own) if (await dropReply(step, { ...reply, thread_id: id }, personId)) return true;
  if (own.length > 0) return true;
  count({ rows: 1 });
  if (await isNeededByOthers(tx, id)) {
    await tx.updateTable("threads").set(emptiedColumns(thread, erasedTitle)).where("id", "=", id).execute();
  } else {
    for (const table of ["same_questions", "thread_answering"] as const)
      await tx.deleteFrom(table).where("thread_id", "=", id).execute();
    await tx.deleteFrom("threads").where("id", "=", id).execute();
  }
  // All nodes index it again, and find it empty or gone.
  emit(threadChanged, { threadId: id, courseId: thread.course_id });
  return false;
});

export const eraseReply = rowErasure(async (step, [id = ""], personId) => {
  const reply = await step.tx
    .selectFrom("replies")
    .select(["id", "thread_id", "author_role"])
    .where("id", "=", id)
    .where("author_id", "=", personId)
    .executeTakeFirst();
  if (reply === undefined) return false;
  if (reply.author_role !== "staff") return dropReply(step, reply, personId);
  await step.tx.updateTable("replies").set({ author_id: erasedPersonId }).where("id", "=", id).execute();
  step.count({ rows: 1 });
  return false;
});

/** Files from instructors stay with their answers. Files from students and unsent ones are deleted. */
export const eraseAttachment = rowErasure(async (step, [id = ""], personId) => {
  const { tx, count } = step;
  const row = await tx
    .selectFrom("thread_attachments")
    .leftJoin("replies", "replies.id", "thread_attachments.reply_id")
    .leftJoin("threads", "threads.id", "thread_attachments.thread_id")
    .selectAll("threads")
    .select("author_role")
    .where("thread_attachments.id", "=", id)
    .where("added_by", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return false;
  count({ rows: 1 });
  if (row.author_role === "staff" || (row.author_role === null && row.by_staff === true))
    await tx
      .updateTable("thread_attachments")
      .set({ added_by: erasedPersonId })
      .where("id", "=", id)
      .execute();
  else {
    await threadFiles.drop(step, { id });
    count({ files: 1 });
  }
  return false;
});

/** The question counts how many people say "me too". */
export const eraseSame = rowErasure(async ({ tx, count }, [threadId = ""], personId) => {
  const result = await tx
    .deleteFrom("same_questions")
    .where("thread_id", "=", threadId)
    .where("person_id", "=", personId)
    .executeTakeFirst();
  if (Number(result.numDeletedRows) === 0) return false;
  count({ rows: 1 });
  await tx
    .updateTable("threads")
    .set((each) => ({ same_count: each("same_count", "-", 1) }))
    .where("id", "=", threadId)
    .execute();
  return false;
});

/** Whether someone else wrote below it or was referred to it. */
async function isNeededByOthers(tx: Step["tx"], id: string): Promise<boolean> {
  const reply = await tx.selectFrom("replies").select("id").where("thread_id", "=", id).executeTakeFirst();
  if (reply !== undefined) return true;
  const merged = await tx.selectFrom("threads").select("id").where("merged_into", "=", id).executeTakeFirst();
  return merged !== undefined;
}

async function dropReply(
  step: Step,
  reply: Pick<RepliesTable, "id" | "thread_id">,
  personId: string,
): Promise<boolean> {
  const { tx, emit, count } = step;
  if (await dropFiles(step, reply.thread_id, reply.id, personId)) return true;
  if (await dropRevisions(step, reply.thread_id, reply.id)) return true;
  const thread = await tx
    .selectFrom("threads")
    .select("course_id")
    .where("id", "=", reply.thread_id)
    .executeTakeFirst();
  if (thread !== undefined && (await dropMarks(tx, thread.course_id, reply.id))) return true;
  await tx.deleteFrom("replies").where("id", "=", reply.id).execute();
  await tx
    .updateTable("threads")
    .set((each) => ({ reply_count: each("reply_count", "-", 1) }))
    .where("id", "=", reply.thread_id)
    .where("reply_count", ">", 0)
    .execute();
  count({ rows: 1 });
  if (thread !== undefined)
    emit(threadChanged, { threadId: reply.thread_id, courseId: thread.course_id, replyId: reply.id });
  return false;
}

/** Deletes the person's files with a question or answer. Returns whether there may be more. */
async function dropFiles(
  step: Step,
  threadId: string,
  replyId: string | null,
  personId: string,
): Promise<boolean> {
  const files = await threadFiles.drop(step, { thread_id: threadId, reply_id: replyId, added_by: personId });
  step.count({ rows: files, files });
  return files > 0;
}

async function dropRevisions(
  { tx, count }: Step,
  threadId: string,
  replyId: string | null,
): Promise<boolean> {
  const rows = await tx
    .selectFrom("thread_revisions")
    .select("id")
    .where("thread_id", "=", threadId)
    .where("reply_id", replyId === null ? "is" : "=", replyId)
    .limit(rowsAtOnce)
    .execute();
  if (rows.length === 0) return false;
  await tx
    .deleteFrom("thread_revisions")
    .where(
      "id",
      "in",
      rows.map(({ id }) => id),
    )
    .execute();
  count({ rows: rows.length });
  return true;
}
