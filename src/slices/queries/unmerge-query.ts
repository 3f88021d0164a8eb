import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { queryUnmerged } from "./events.ts";
import { teachesQuery } from "./policy.ts";
import { moveQuery } from "./queries.ts";
import { QueryThread, queryIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadOf } from "./thread.ts";

/** Undoes a merge. The question gets its earlier state back and loses the answers of the other question. */
export const unmergeQuery = operation({
  name: "queries.unmergeQuery",
  summary: "Undoes the merge of a question.",
  kind: "command",
  input: z.strictObject({ queryId: queryIdField }),
  output: QueryThread,
  policy: teachesQuery,
  refusals: { not_merged: "failed_precondition" },
  async handle({ found: { row }, actor, tx, now, emit }) {
    const { merged_into: from } = row;
    if (from === null) throw new Refusal("not_merged", "This question isn't merged into another one.");
    const life = { state: row.state_before_merge ?? "open", waitingSince: row.waiting_before_merge };
    const alone = { merged_into: null, state_before_merge: null, waiting_before_merge: null };
    await tx.updateTable("queries").set(alone).where("id", "=", row.id).execute();
    const moved = await moveQuery(tx, { ...row, ...alone }, { life, now });
    emit(queryUnmerged, { queryId: row.id, fromQueryId: from, courseId: row.course_id });
    return threadOf(tx, moved, actor, now);
  },
});
