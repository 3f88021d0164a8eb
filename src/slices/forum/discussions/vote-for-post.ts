import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { seesThread } from "../policy.ts";
import { requireReply } from "../posting.ts";
import { replyIdField, threadIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadVotes, setMark } from "./marks.ts";

/** Marks a discussion or a reply as helpful, or undoes that. Only totals are ever shown. Questions have "me too" instead. */
export const voteForPost = operation({
  name: "forum.voteForPost",
  summary: "Marks a discussion or a reply as helpful, or undoes this.",
  kind: "command",
  audience: "none",
  input: z.strictObject({
    threadId: threadIdField,
    replyId: replyIdField.optional(),
    voted: z.boolean().default(true),
  }),
  output: z.object({ voteCount: z.int(), hasVoted: z.boolean() }),
  policy: seesThread,
  refusals: { own_post: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx } = context;
    const { row } = context.found;
    const reply = input.replyId === undefined ? null : await requireReply(tx, row, input.replyId, "replyId");
    if (reply === null && row.kind !== "discussion")
      throw invalidField("replyId", "Choose an answer. If you have this question too, use askSameQuestion.");
    const personId = changedBy(actor);
    if (input.voted && (reply?.author_id ?? row.asker_id) === personId)
      throw new Refusal("own_post", "You can't vote for your own post.");
    const post = { id: reply?.id ?? row.id, course_id: row.course_id };
    const mark = { course_id: row.course_id, post_id: post.id, person_id: personId };
    await setMark(context, "forum_votes", mark, input.voted);
    return (await loadVotes(tx, [post], personId))(post.id);
  },
});
