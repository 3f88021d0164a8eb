import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { seesThread } from "./policy.ts";
import { repliesMax, replyIdField, ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadDetailOf } from "./thread-detail.ts";

/** Returns a thread with one page of its replies, as far as the person may see them. */
export const getThread = operation({
  name: "forum.getThread",
  summary: "Returns a question or discussion with its replies.",
  kind: "read",
  input: z.strictObject({
    threadId: threadIdField,
    page: z
      .int()
      .min(1)
      .max(repliesMax)
      .optional()
      .meta({ description: "The page of replies. Default: the first." }),
    replyId: replyIdField
      .optional()
      .meta({ description: "Without `page`: return the page with this reply." }),
  }),
  output: ThreadDetail,
  // "Is answering" ends after a few minutes.
  recheckMs: ({ answering }) => (answering.length > 0 ? 10_000 : null),
  policy: seesThread,
  handle: async ({ input, found, actor, db, now }) =>
    threadDetailOf(db, found.row, actor, exactTime(now), input),
});
