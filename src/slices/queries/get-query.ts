import { z } from "zod";
import { seesQuery } from "./policy.ts";
import { answerIdField, answersMax, QueryThread, queryIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadOf } from "./thread.ts";

/** Returns a thread with one page of its replies, as far as the person may see them. */
export const getQuery = operation({
  name: "queries.getQuery",
  summary: "Returns a question or discussion with its replies.",
  kind: "read",
  input: z.strictObject({
    queryId: queryIdField,
    page: z
      .int()
      .min(1)
      .max(answersMax)
      .optional()
      .meta({ description: "The page of replies. Default: the first." }),
    answerId: answerIdField
      .optional()
      .meta({ description: "Without `page`: return the page with this reply." }),
  }),
  output: QueryThread,
  // "Is answering" ends after a few minutes.
  recheckMs: ({ answering }) => (answering.length > 0 ? 10_000 : null),
  policy: seesQuery,
  handle: async ({ input, found, actor, db, now }) => threadOf(db, found.row, actor, now, input),
});
