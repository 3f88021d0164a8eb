import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { threadReopened } from "./events.ts";
import { settlesThread } from "./policy.ts";
import { ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { discuss, reopen } from "./thread.ts";
import { threadDetailOf } from "./thread-detail.ts";
import { lifeOf, moveThread } from "./threads.ts";

/** Reopens a question at the end of the queue. It's safe to repeat. */
export const reopenThread = operation({
  name: "forum.reopenThread",
  summary: "Reopens a question that still needs an answer.",
  kind: "command",
  audience: "staff",
  input: z.strictObject({ threadId: threadIdField }),
  output: ThreadDetail,
  policy: settlesThread,
  refusals: { thread_merged: "failed_precondition" },
  async handle({ found: { row }, actor, tx, now, emit }) {
    if (row.merged_into !== null)
      throw new Refusal(
        "thread_merged",
        "This question was merged into another one. Add a follow-up, or ask someone who teaches the course to undo the merge.",
      );
    const life = row.kind === "discussion" ? discuss() : reopen(lifeOf(row), now);
    if (life.state === row.state) return threadDetailOf(tx, row, actor, now);
    const moved = await moveThread(tx, row, { life, now });
    emit(threadReopened, { threadId: row.id, courseId: row.course_id });
    return threadDetailOf(tx, moved, actor, now);
  },
});
