/** Every id in a school's tables, by kind, for tests that call all operations. */

import { sql } from "kysely";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { decryptCell, textsIn } from "#kernel/encryption/encrypted-texts.ts";

const anId = /^[0-9a-f]{8}-[0-9a-f]{4}-[47][0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}$/;

export type Row = Readonly<Record<string, unknown>>;
export type TableRows = readonly (readonly [table: string, rows: readonly Row[]])[];
/** Ids by their names in the tables: `course`, `groupSet`. */
export type KnownIds = ReadonlyMap<string, readonly string[]>;

/** All rows of these tables, on one snapshot. Texts are decrypted, so that a search for one means something. */
export async function rowsOf(store: Store, tables: readonly string[]): Promise<TableRows> {
  const { value } = await store.read(async (database) => {
    const all: [string, Row[]][] = [];
    for (const table of tables)
      all.push([table, (await sql<Row>`select * from ${sql.table(table)}`.execute(tablesOf(database))).rows]);
    for (const [table, rows] of all)
      for (const row of rows)
        for (const [column, stored] of textsIn(row, Object.keys(row)))
          Object.assign(row, {
            [column]: await decryptCell(database, { table, column, id: String(row.id) }, stored),
          });
    return all;
  });
  return value;
}

/** The ids in these rows. */
export function idsIn(tables: TableRows): KnownIds {
  const ids = new Map<string, Set<string>>();
  for (const [table, rows] of tables)
    for (const row of rows)
      for (const [column, value] of Object.entries(row)) {
        if (typeof value !== "string" || !anId.test(value)) continue;
        const name = nameOf(column === "id" ? singular(table) : column.replace(/_id$/, ""));
        ids.set(name, (ids.get(name) ?? new Set()).add(value));
      }
  return new Map([...ids].map(([name, values]) => [name, [...values]]));
}

/** Possible ids for a field such as `groupSetIds`. Empty if no table has this name. */
export function idsFor(field: string, known: KnownIds): readonly string[] {
  const kind = field.replace(/Ids?$/, "").toLowerCase();
  const fitting = [...known].filter(([name]) => name.toLowerCase().endsWith(kind));
  return [...new Set(fitting.flatMap(([, values]) => values))];
}

/** `course_groups` as `course_group`. All but two of the table names are regular. */
function singular(table: string): string {
  if (table === "people") return "person";
  if (table === "quizzes") return "quiz";
  return table.replace(/ies$/, "y").replace(/s$/, "");
}

function nameOf(column: string): string {
  return column.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
