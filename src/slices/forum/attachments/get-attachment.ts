import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { withFact, withReasons } from "#kernel/access/explain-policy.ts";
import { allow, type Decision, denyNotFound, isPerson, type Question } from "#kernel/declare/policy.ts";
import { forClassmates } from "#kernel/files/anonymous-files.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { belongs, courseRow, idField, teaches } from "#slices/courses/api.ts";
import { seesThread } from "../policy.ts";
import { isAnonymous } from "../replies/describe-replies.ts";
import { type ForumTables, operation, type ThreadAttachmentsTable } from "../tables.ts";
import { attachmentOf } from "./attachments.ts";

const attachmentRows = courseRow<ForumTables>()({
  table: "thread_attachments",
  noun: "file",
  idField: "attachmentId",
});

/**
 * Anyone who sees the question sees its files. Files of shared answers are also visible to students whose questions
 * were merged. Unsent files are private to their author.
 */
const seesAttachment = attachmentRows.policy(
  "can see the question with the file; its author, before it's sent",
  async ({ row, access }, question) => {
    const own = isPerson(question.actor, row.added_by);
    const unseen = denyNotFound("file");
    const ifUnsent = own && belongs(access) ? allow : unseen;
    const seen = row.thread_id === null ? ifUnsent : await decideSent(question, row.thread_id, row.reply_id);
    if (
      seen.allowed &&
      !own &&
      !teaches(access) &&
      (await replyOf(question.database, row))?.hidden_at != null
    )
      return unseen;
    const decision = seen.allowed ? seen : withReasons(unseen, seen);
    return withFact(decision, "attachment", row.id, { own, sent: row.thread_id !== null });
  },
);

async function replyOf(database: Database, { reply_id: replyId }: ThreadAttachmentsTable) {
  if (replyId === null) return undefined;
  return tablesOf<ForumTables>(database)
    .selectFrom("replies")
    .selectAll()
    .where("id", "=", replyId)
    .executeTakeFirst();
}

async function decideSent(
  question: Question<unknown>,
  threadId: string,
  replyId: string | null,
): Promise<Decision> {
  const { actor, database } = question;
  const seen = await seesThread.decide({ ...question, input: { threadId } });
  if (seen.allowed || replyId === null || actor.kind !== "person") return seen;
  const merged = await tablesOf<ForumTables>(database)
    .selectFrom("replies")
    .innerJoin("threads", "threads.merged_into", "replies.thread_id")
    .select("threads.id as threadId")
    .where("replies.id", "=", replyId)
    .where("replies.author_role", "=", "staff")
    .where("threads.asker_id", "=", actor.personId)
    .executeTakeFirst();
  return merged === undefined
    ? seen
    : withReasons(await seesThread.decide({ ...question, input: merged }), seen);
}

/** Returns a file of a question or answer. */
export const getAttachment = operation({
  name: "forum.getAttachment",
  summary: "Downloads a file from a question or answer.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ attachmentId: idField("the file") }),
  output: FileReference,
  policy: seesAttachment,
  async handle({ found: { row, access }, actor, db }) {
    if (teaches(access) || isPerson(actor, row.added_by)) return attachmentOf(row, true).file;
    const thread = await db
      .selectFrom("threads")
      .selectAll()
      .where("id", "=", row.thread_id)
      .executeTakeFirstOrThrow();
    const isHidden = isAnonymous(thread, await replyOf(db, row));
    const { file } = attachmentOf(row, !isHidden);
    return isHidden ? forClassmates(file) : file;
  },
});
