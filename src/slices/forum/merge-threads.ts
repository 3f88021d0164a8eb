import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { threadMerged } from "./events.ts";
import { isStaffOfThread } from "./policy.ts";
import { mergedMax, ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { merge } from "./thread.ts";
import { threadDetailOf } from "./thread-detail.ts";
import { askerFacts, lifeOf, moveThread } from "./threads.ts";

/**
 * Merges duplicate questions into one. Its answers by instructors count for all of them, but each keeps its own text
 * and visibility. Questions that were merged into them earlier move too.
 */
export const mergeThreads = operation({
  name: "forum.mergeThreads",
  summary: "Merges similar questions into one, so that one answer reaches everyone who asked.",
  kind: "command",
  input: z.strictObject({
    threadId: threadIdField.meta({ description: "The question to merge the others into." }),
    duplicateIds: z
      .array(threadIdField)
      .min(1)
      .max(mergedMax)
      .meta({ description: "The similar questions." }),
  }),
  output: ThreadDetail,
  policy: isStaffOfThread,
  refusals: { already_merged: "failed_precondition", too_many_merged: "failed_precondition" },
  async handle({ input, found: { row: into }, actor, tx, now, emit }) {
    const ids = [...new Set(input.duplicateIds)];
    if (ids.includes(into.id)) throw invalidField("duplicateIds", "A question can't be merged into itself.");
    const rows = await tx
      .selectFrom("threads")
      .selectAll()
      .where("id", "in", ids)
      .where("course_id", "=", into.course_id)
      .orderBy("id")
      .execute();
    if (rows.length !== ids.length)
      throw invalidField("duplicateIds", "One of these questions isn't in the same course.");
    if ([into, ...rows].some(({ kind }) => kind === "discussion"))
      throw invalidField("duplicateIds", "Only questions can be merged, not discussions.");
    if (into.merged_into !== null)
      throw new Refusal(
        "already_merged",
        "This question was itself merged into another one. Merge into that one instead.",
      );
    if (rows.some((row) => row.merged_into !== null))
      throw new Refusal("already_merged", "One of these questions was already merged. Undo that first.");
    const behind = await tx
      .selectFrom("threads")
      .select("id")
      .where("merged_into", "in", [...ids, into.id])
      .execute();
    if (behind.length + rows.length > mergedMax)
      throw new Refusal("too_many_merged", `You can merge at most ${mergedMax} questions into one.`);
    for (const row of rows) {
      await tx
        .updateTable("threads")
        .set({
          merged_into: into.id,
          state_before_merge: row.state,
          waiting_before_merge: row.waiting_since,
          shared_from: null,
          shared_until: null,
        })
        .where("id", "=", row.id)
        .execute();
      emit(threadMerged, { ...askerFacts(row), intoThreadId: into.id, courseId: row.course_id });
    }
    await tx.updateTable("threads").set({ merged_into: into.id }).where("merged_into", "in", ids).execute();
    const moved = await moveThread(tx, into, { life: merge(lifeOf(into), rows.map(lifeOf)), now });
    return threadDetailOf(tx, moved, actor, now);
  },
});
