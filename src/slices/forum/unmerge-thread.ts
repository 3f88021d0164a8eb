import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { threadUnmerged } from "./events.ts";
import { isStaffOfThread } from "./policy.ts";
import { ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadDetailOf } from "./thread-detail.ts";
import { moveThread } from "./threads.ts";

/** Undoes a merge. The question gets its earlier state back and loses the answers of the other question. */
export const unmergeThread = operation({
  name: "forum.unmergeThread",
  summary: "Undoes the merge of a question.",
  kind: "command",
  input: z.strictObject({ threadId: threadIdField }),
  output: ThreadDetail,
  policy: isStaffOfThread,
  refusals: { not_merged: "failed_precondition" },
  async handle({ found: { row }, actor, tx, now, emit }) {
    const { merged_into: from } = row;
    if (from === null) throw new Refusal("not_merged", "This question isn't merged into another one.");
    const life = { state: row.state_before_merge ?? "open", waitingSince: row.waiting_before_merge };
    const alone = { merged_into: null, state_before_merge: null, waiting_before_merge: null };
    await tx.updateTable("threads").set(alone).where("id", "=", row.id).execute();
    const moved = await moveThread(tx, { ...row, ...alone }, { life, now });
    emit(threadUnmerged, { threadId: row.id, fromThreadId: from, courseId: row.course_id });
    return threadDetailOf(tx, moved, actor, now);
  },
});
