/** What stays of a thread that its author deleted, if others have replied: no text, and no author. */
import type { ExpressionBuilder } from "kysely";
import { erasedPersonId } from "#kernel/declare/person-life.ts";
import type { ForumTables, ThreadsTable } from "../tables.ts";

/** The columns that deleting a thread, or erasing its author, clears. */
export function emptiedColumns(row: ThreadsTable, title: string) {
  return {
    asker_id: erasedPersonId,
    title,
    body: "",
    anonymous: true,
    edited_at: null,
    ...(row.poll !== null && { poll: null }),
  } as const;
}

export function isDeleted(row: Pick<ThreadsTable, "asker_id" | "body">): boolean {
  return row.asker_id === erasedPersonId && row.body === "";
}

/** The opposite of `isDeleted`, as a condition for queries. */
export function isNotDeleted(each: ExpressionBuilder<ForumTables, "threads">) {
  return each.or([each("threads.asker_id", "!=", erasedPersonId), each("threads.body", "!=", "")]);
}
