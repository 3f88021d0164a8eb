import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { seesThread } from "../policy.ts";
import { pollOptionsMax, ThreadDetail, threadIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadDetailOf } from "../thread-detail.ts";

/** Votes in a poll. Voting again replaces the earlier vote, until the thread is closed. */
export const voteInPoll = operation({
  name: "forum.voteInPoll",
  summary: "Votes in the poll of a discussion, or changes your vote.",
  kind: "command",
  audience: "none",
  // With the time of each vote, the audit trail would reveal who chose what.
  isPrivate: true,
  input: z.strictObject({
    threadId: threadIdField,
    choices: z
      .array(
        z
          .int()
          .min(0)
          .max(pollOptionsMax - 1),
      )
      .min(1)
      .max(pollOptionsMax)
      .meta({ description: "The positions of the options that you choose, from 0." }),
  }),
  output: ThreadDetail,
  policy: seesThread,
  refusals: { no_poll: "failed_precondition", thread_closed: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, newId }) {
    const { poll } = row;
    if (poll === null) throw new Refusal("no_poll", "This thread has no poll.");
    if (row.state === "closed") throw new Refusal("thread_closed", "This poll is closed.");
    const choices = [...new Set(input.choices)].sort((one, other) => one - other);
    if (choices.some((index) => index >= poll.options.length))
      throw invalidField("choices", `This poll has ${poll.options.length} options.`);
    if (choices.length > 1 && !poll.isMultiple) throw invalidField("choices", "Choose only one option.");
    await tx
      .insertInto("forum_ballots")
      .values({
        id: newId(),
        course_id: row.course_id,
        post_id: row.id,
        person_id: changedBy(actor),
        choices,
      })
      .onConflict((conflict) =>
        conflict.columns(["course_id", "post_id", "person_id"]).doUpdateSet({ choices }),
      )
      .execute();
    return threadDetailOf(tx, row, actor, now);
  },
});
