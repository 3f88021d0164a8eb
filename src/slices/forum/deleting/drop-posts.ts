/** Deletes posts for their author. Cases of moderation keep their own copy of the text. */
import { evenInView } from "#kernel/access/private-tables.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { rememberTaskFiles } from "#slices/activities/api.ts";
import { assignmentsSeenBy } from "#slices/assignments/api.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { dropMarks } from "../discussions/marks.ts";
import { threadChanged } from "../events.ts";
import { gradedAs } from "../policy.ts";
import type { ForumTables, ThreadsTable } from "../tables.ts";
import type { Db } from "../threads.ts";

type Deleting = Pick<Step<ForumTables>, "tx" | "blobs" | "emit">;

/** Refuses with `graded_discussion` while an assignment grades the thread. Its submissions link to the replies. */
export async function requireUngraded(
  { tx, actor, now }: { readonly tx: Db; readonly actor: Actor; readonly now: number },
  row: ThreadsTable,
): Promise<void> {
  if (row.kind !== "discussion" || row.assignment_id === null) return;
  if ((await assignmentsSeenBy(tx, actor, { assignmentIds: [row.assignment_id], now })).size > 0)
    throw new Refusal(
      "graded_discussion",
      "This is part of a graded discussion, so it can't be deleted. Edit it instead.",
    );
}

/** Deletes the files, earlier versions and votes of a reply, or of the thread itself for null. */
export async function dropExtras(step: Deleting, row: ThreadsTable, replyId: string | null): Promise<void> {
  const post = { thread_id: row.id, reply_id: replyId };
  const workId = replyId === null ? gradedAs(row) : null;
  if (workId !== null) await rememberTaskFiles(step.tx, workId, await threadFiles.list(step.tx, post));
  await threadFiles.drop(step, post);
  await step.tx
    .deleteFrom("thread_revisions")
    .where("thread_id", "=", row.id)
    .where("reply_id", replyId === null ? "is" : "=", replyId)
    .execute();
  while (await dropMarks(evenInView(step.tx), row.course_id, replyId ?? row.id));
}

/** Deletes a reply with everything that belongs to it. The caller updates the thread. */
export async function dropReply(step: Deleting, row: ThreadsTable, replyId: string): Promise<void> {
  await dropExtras(step, row, replyId);
  await step.tx.deleteFrom("replies").where("id", "=", replyId).execute();
  step.emit(threadChanged, { threadId: row.id, courseId: row.course_id, replyId });
}
