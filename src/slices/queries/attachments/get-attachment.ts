import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { withFact, withReasons } from "#kernel/access/explain-policy.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { allow, type Decision, denyNotFound, isPerson, type Question } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { belongs, courseRow, idField, teaches } from "#slices/courses/api.ts";
import { seesQuery } from "../policy.ts";
import { operation, type QueriesTables } from "../tables.ts";

const attachmentRows = courseRow<QueriesTables>()({
  table: "query_attachments",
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
    const seen = row.query_id === null ? ifUnsent : await decideSent(question, row.query_id, row.answer_id);
    if (seen.allowed && !own && !teaches(access) && (await isOfHiddenReply(question, row.answer_id)))
      return unseen;
    const decision = seen.allowed ? seen : withReasons(unseen, seen);
    return withFact(decision, "attachment", row.id, { own, sent: row.query_id !== null });
  },
);

async function isOfHiddenReply({ database }: Question<unknown>, answerId: string | null): Promise<boolean> {
  if (answerId === null) return false;
  const answer = await tablesOf<QueriesTables>(database)
    .selectFrom("answers")
    .selectAll()
    .where("id", "=", answerId)
    .executeTakeFirst();
  return answer?.hidden_at != null;
}

async function decideSent(
  question: Question<unknown>,
  queryId: string,
  answerId: string | null,
): Promise<Decision> {
  const { actor, database } = question;
  const seen = await seesQuery.decide({ ...question, input: { queryId } });
  if (seen.allowed || answerId === null || actor.kind !== "person") return seen;
  const merged = await tablesOf<QueriesTables>(database)
    .selectFrom("answers")
    .innerJoin("queries", "queries.merged_into", "answers.query_id")
    .select("queries.id as queryId")
    .where("answers.id", "=", answerId)
    .where("answers.author_role", "=", "staff")
    .where("queries.asker_id", "=", actor.personId)
    .executeTakeFirst();
  return merged === undefined
    ? seen
    : withReasons(await seesQuery.decide({ ...question, input: merged }), seen);
}

/** Returns a file of a question or answer. */
export const getAttachment = operation({
  name: "queries.getAttachment",
  summary: "Downloads a file from a question or answer.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ attachmentId: idField("the file") }),
  output: FileReference,
  policy: seesAttachment,
  handle: async ({ found }) => fileOf(found.row),
});
