import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { signerOf, textRefusals } from "#slices/assignments/api.ts";
import { changedBy, teaches } from "#slices/courses/api.ts";
import { submitReplies } from "../discussions/graded-replies.ts";
import { requireAllowed } from "../discussions/settings.ts";
import { threadAnswered } from "../events.ts";
import { repliesToThread } from "../policy.ts";
import { insertReply } from "../posting.ts";
import {
  anonymousField,
  attachmentIdsField,
  bodyField,
  replyIdField,
  ThreadDetail,
  threadIdField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { answer, answerAsClassmate } from "../thread.ts";
import { threadDetailOf } from "../thread-detail.ts";
import { askerFacts, askersOf, lifeOf, moveThread } from "../threads.ts";

/**
 * Adds an answer or reply, and returns the page that it's on. An instructor's marks a question as answered, with all
 * questions merged into it. A classmate's only does once an instructor endorses it.
 */
export const replyToThread = operation({
  name: "forum.replyToThread",
  grpcMethod: "AnswerQuery",
  summary: "Answers a question, or replies in a discussion.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    threadId: threadIdField,
    body: bodyField,
    attachmentIds: attachmentIdsField,
    repliesSeen: z.int().min(0).optional().meta({
      description:
        "The number of answers you've seen. If there are more by now, the request fails, so that no one answers twice.",
    }),
    replyTo: replyIdField.optional().meta({ description: "The reply that you're responding to." }),
    anonymous: anonymousField.default(false),
    skipsSubmission: z.boolean().optional().meta({
      description:
        "In a graded discussion, posts the reply without submitting it, such as after the due date.",
    }),
  }),
  output: ThreadDetail,
  policy: repliesToThread,
  audience: ({ found }) => found.row.visibility,
  refusals: {
    ...textRefusals,
    thread_closed: "failed_precondition",
    thread_merged: "failed_precondition",
    too_many_replies: "failed_precondition",
    answered_meanwhile: "conflict",
  },
  prepare: async ({ services }) => ({ sign: signerOf(services) }),
  async handle(context) {
    const { input, actor, tx, now, emit } = context;
    const { row, access, courseId } = context.found;
    const personId = changedBy(actor);
    const role = teaches(access) ? "staff" : personId === row.asker_id ? "asker" : "classmate";
    const life = (role === "staff" ? answer : answerAsClassmate)(lifeOf(row));
    if (row.merged_into !== null)
      throw new Refusal(
        "thread_merged",
        "This question was merged into another one. Answer that one instead.",
      );
    if (input.repliesSeen !== undefined && row.reply_count > input.repliesSeen)
      throw new Refusal(
        "answered_meanwhile",
        "Someone else answered while you were writing. Read their answer, then decide whether to send yours.",
      );
    if (input.anonymous && (role === "staff" || (role === "asker" && !row.anonymous)))
      throw invalidField("anonymous", "You can't reply anonymously here.");
    if (role === "classmate") await requireAllowed(tx, courseId, input);
    const reply = {
      author_id: personId,
      author_role: role,
      kind: "answer",
      body: input.body,
      reply_to: input.replyTo ?? null,
      anonymous: input.anonymous ? true : null,
    } as const;
    const replyId = await insertReply(context, row, reply, input.attachmentIds);
    await tx
      .deleteFrom("thread_answering")
      .where("thread_id", "=", row.id)
      .where("person_id", "=", personId)
      .execute();
    const moved = await moveThread(tx, row, { life, now, replies: 1 });
    if (row.kind !== "discussion")
      for (const asker of role === "staff" ? await askersOf(tx, row) : [askerFacts(row)])
        emit(threadAnswered, { ...asker, courseId, replyId });
    else if (!input.skipsSubmission) await submitReplies(context, row);
    return threadDetailOf(tx, moved, actor, now, { replyId });
  },
});
