import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { noteFact } from "#kernel/explain-policy.ts";
import { FileReference } from "#kernel/held-blobs.ts";
import { denyNotFound, denyUnauthenticated, type Policy } from "#kernel/policy.ts";
import { belongs, idField, loadStanding } from "#slices/courses/api.ts";
import { queryFiles } from "./attachments.ts";
import { seesQuery } from "./policy.ts";
import { operation, type QueriesTables } from "./tables.ts";

/**
 * Anyone who sees the question sees its files. Files of shared answers are also visible to students whose questions
 * were merged. Unsent files are private to their author.
 */
const seesAttachment: Policy<{ readonly attachmentId: string }> = {
  claim: "can see the question with the file; its author, before it's sent",
  async decide({ actor, input, database, now }) {
    if (actor.kind === "anonymous") return denyUnauthenticated;
    const db = tablesOf<QueriesTables>(database);
    const row = await db
      .selectFrom("query_attachments")
      .selectAll()
      .where("id", "=", input.attachmentId)
      .executeTakeFirst();
    const unseen = denyNotFound("file");
    if (row === undefined) return unseen;
    const isAuthor = actor.kind === "person" && actor.personId === row.added_by;
    noteFact(database, "attachment", row.id, { own: isAuthor, sent: row.query_id !== null });
    if (row.query_id === null)
      return isAuthor && belongs(await loadStanding(database, actor, row.course_id))
        ? { allowed: true }
        : unseen;
    const sees = (queryId: string) => seesQuery.decide({ actor, input: { queryId }, database, now });
    if ((await sees(row.query_id)).allowed) return { allowed: true };
    if (row.answer_id === null || actor.kind !== "person") return unseen;
    const shared = await db
      .selectFrom("answers")
      .innerJoin("queries", "queries.merged_into", "answers.query_id")
      .select("queries.id as id")
      .where("answers.id", "=", row.answer_id)
      .where("answers.author_role", "=", "staff")
      .where("queries.asker_id", "=", actor.personId)
      .executeTakeFirst();
    return shared !== undefined && (await sees(shared.id)).allowed ? { allowed: true } : unseen;
  },
};

/** Returns a file of a question or answer. */
export const getAttachment = operation({
  name: "queries.getAttachment",
  summary: "Downloads a file from a question or answer.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ attachmentId: idField("the file") }),
  output: FileReference,
  policy: seesAttachment,
  handle: async ({ input, db }) => fileOf(await queryFiles.get(db, { id: input.attachmentId })),
});
