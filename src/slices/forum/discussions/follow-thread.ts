import { z } from "zod";
import { changedBy } from "#slices/courses/api.ts";
import { seesThread } from "../policy.ts";
import { threadIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { setMark } from "./marks.ts";

/** Follows a thread or stops following it. No one else sees who follows. */
export const followThread = operation({
  name: "forum.followThread",
  summary: "Follows a thread, so that you're notified of replies, or stops following it.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ threadId: threadIdField, following: z.boolean().default(true) }),
  output: z.object({ isFollowing: z.boolean() }),
  policy: seesThread,
  async handle(context) {
    const { input, found, actor } = context;
    const mark = { course_id: found.courseId, post_id: found.row.id, person_id: changedBy(actor) };
    await setMark(context, "forum_follows", mark, input.following);
    return { isFollowing: input.following };
  },
});
