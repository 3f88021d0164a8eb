import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { teachesQuery } from "../policy.ts";
import { QueryThread, queryIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadOf } from "../thread.ts";

/**
 * Tells colleagues that you're writing an answer, so that no one else writes the same. Ends after a few minutes, or
 * when you send or discard the answer.
 */
export const announceAnswering = operation({
  name: "queries.announceAnswering",
  summary: "Tells others who teach the course that you're writing an answer, or that you've stopped.",
  kind: "command",
  input: z.strictObject({ queryId: queryIdField, answering: z.boolean().default(true) }),
  output: QueryThread,
  policy: teachesQuery,
  async handle({ input, found: { row }, actor, tx, now }) {
    const key = { query_id: row.id, person_id: changedBy(actor) };
    if (input.answering)
      await tx
        .insertInto("query_answering")
        .values({ ...key, since: now })
        .onConflict((conflict) => conflict.columns(["query_id", "person_id"]).doUpdateSet({ since: now }))
        .execute();
    else
      await tx
        .deleteFrom("query_answering")
        .where("query_id", "=", key.query_id)
        .where("person_id", "=", key.person_id)
        .execute();
    return threadOf(tx, row, actor, now);
  },
});
