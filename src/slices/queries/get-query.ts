import { z } from "zod";
import { seesQuery } from "./policy.ts";
import { QueryThread, queryIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadOf } from "./thread.ts";

/** Returns a question with its answers, as far as the person may see them. */
export const getQuery = operation({
  name: "queries.getQuery",
  summary: "Returns a question with its answers.",
  kind: "read",
  input: z.strictObject({ queryId: queryIdField }),
  output: QueryThread,
  // "Is answering" ends after a few minutes.
  recheckMs: ({ answering }) => (answering.length > 0 ? 10_000 : null),
  policy: seesQuery,
  handle: async ({ found, actor, db, now }) => threadOf(db, found.row, actor, now),
});
