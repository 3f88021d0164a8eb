/** Turns what a table says about its readers into SQL, so that a query only finds what its reader may have. */

import { contributionPoint } from "../contributions/point.ts";
import type { Table } from "../declare/table.ts";

/** Someone who gets a person's rows in a view or an export. */
export interface RowReader {
  /** Whether it's not the person themselves. Then there are no drafts and no private rows. */
  readonly isSomeoneElse: boolean;
  /** Whether they only get what the student would: nothing that is for staff or isn't released. */
  readonly isAsStudent: boolean;
  readonly isExport?: true;
}

/** SQL conditions that a table's rows must meet to be in an export that someone else downloads. */
export const exportConditions = contributionPoint<(table: Table) => string[]>();

/** A subquery that takes the table's place for this reader. Null if they get all of it. */
export function readablePart(
  name: string,
  { columns, person }: Table,
  reader: RowReader,
  more: readonly string[],
): string | null {
  if (person === undefined) return null;
  const conditions = [
    reader.isSomeoneElse && person.isPrivate && "1 = 0",
    reader.isSomeoneElse && typeof person.inView === "object" && person.inView.once,
    reader.isAsStudent && person.releasedOnce,
    ...more,
  ].filter((each) => typeof each === "string");
  const emptied = reader.isAsStudent ? (person.forStaff ?? []) : [];
  if (conditions.length + emptied.length === 0) return null;
  const selected = Object.entries(columns).map(([column, { spec }]) => {
    const empty = spec.type === "text" && !spec.isNullable ? "''" : `nullif("${column}", "${column}")`;
    return emptied.includes(column) ? `${empty} as "${column}"` : `"${column}"`;
  });
  const where = conditions.length === 0 ? "" : ` where (${conditions.join(") and (")})`;
  return `(select ${selected.join(", ")} from "${name}"${where})`;
}

/** How Kysely writes a table that it reads. */
const tableSource = /(?<!delete )\b(from|join) "(\w+)"( as "\w+")?/g;

/**
 * The statement with each table replaced by its part. Null if it names such a table in any other way, as raw SQL may.
 * This works on the text, because most queries are compiled once for all readers.
 */
export function withinParts(sql: string, parts: ReadonlyMap<string, string>): string | null {
  const rest = sql.replaceAll(tableSource, "").replaceAll(/\bas "\w+"|\b\w+"?\./g, " ");
  if (rest.split(/\W+/).some((word) => parts.has(word))) return null;
  return sql.replaceAll(tableSource, (whole, keyword: string, name: string, alias?: string) =>
    parts.has(name) ? `${keyword} ${parts.get(name)}${alias ?? ` as "${name}"`}` : whole,
  );
}
