/** What stays of a thread that its author deleted, if others have replied: no text, and no author. */
import type { ExpressionBuilder } from "kysely";
import { erasedPersonId } from "#kernel/declare/person-life.ts";
import type { QueriesTable, QueriesTables } from "../tables.ts";

/** The columns that deleting a thread, or erasing its author, clears. */
export function emptiedColumns(row: QueriesTable, title: string) {
  return {
    asker_id: erasedPersonId,
    title,
    body: "",
    anonymous: 1,
    edited_at: null,
    ...(row.poll != null && { poll: null }),
  } as const;
}

export function isDeleted(row: Pick<QueriesTable, "asker_id" | "body">): boolean {
  return row.asker_id === erasedPersonId && row.body === "";
}

/** The opposite, as a condition for queries. */
export function isNotDeleted(each: ExpressionBuilder<QueriesTables, "queries">) {
  return each.or([each("queries.asker_id", "!=", erasedPersonId), each("queries.body", "!=", "")]);
}
