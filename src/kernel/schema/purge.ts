/** Deletes what a slice has of a course, in steps that each fit into one entry of the log. */
import { type Kysely, type SelectQueryBuilder, sql } from "kysely";
import { assert, present } from "#base/assert.ts";
import { tablesOf } from "#engines/store/port.ts";
import { storedTypes } from "../declare/column.ts";
import type { Slice } from "../declare/slice.ts";
import type { Step } from "../declare/step.ts";
import type { DeclaredTables, Table } from "../declare/table.ts";

const rowsPerStep = 300;
/** Deleted rows go into the log, where an entry has at most 32 MiB. */
const bytesPerStep = 4 << 20;

type Row = Record<string, unknown>;
type AnyTables = Record<string, Row>;
type Db = Kysely<AnyTables>;

/** A table, then its parent, and so on up to the one that has the `course_id`. */
type Path = readonly [Link, ...Link[]];
type Link = Table & { readonly name: string };

/** Does one step: first the slice's own `purge`, then what its tables declare. Returns whether there may be more. */
export async function purgeCourse<Tables>(
  step: Step<Tables>,
  slice: Slice,
  courseId: string,
): Promise<boolean> {
  return (
    (await slice.course?.purge(step as never, courseId)) ||
    dropRowsOfCourse(tablesOf(step.tx), slice.tables, courseId)
  );
}

/** Deletes some of a course's rows from one table, children before their parents. Returns whether there were any. */
export async function dropRowsOfCourse(db: Db, tables: DeclaredTables, courseId: string): Promise<boolean> {
  const paths = Object.keys(tables)
    .map((name) => pathOf(tables, name))
    .filter(isPurged);
  for (const path of paths.sort((one, other) => one.length - other.length).reverse()) {
    const rows = await nextRows(db, path, courseId);
    if (rows.length === 0) continue;
    await deleteByKey(db, path[0], rows);
    return true;
  }
  return false;
}

function pathOf(tables: DeclaredTables, name: string): Path {
  const table = present(tables[name], `the parent ${name} is a table of the same slice`);
  return [{ ...table, name }, ...(table.parent === undefined ? [] : pathOf(tables, table.parent.table))];
}

/** Rows with files are left to the slice. Deleting them here would keep their files forever, and no test would notice. */
function isPurged(path: Path): boolean {
  const [{ columns }] = path;
  if (("sha256" in columns && "file_name" in columns) || path.some(({ outlivesCourse }) => outlivesCourse))
    return false;
  return path.at(-1)?.columns.course_id !== undefined;
}

function ofCourse(
  db: Db,
  [table, parent, ...rest]: Path,
  courseId: string,
): SelectQueryBuilder<AnyTables, string, object> {
  const all = db.selectFrom(table.name);
  if (table.parent === undefined || parent === undefined) return all.where("course_id", "=", courseId);
  assert(parent.key.length === 1, `the key of the parent ${parent.name} has one column`);
  return all.where(table.parent.column, "in", ofCourse(db, [parent, ...rest], courseId).select(parent.key));
}

/** The keys of as many rows as fit into a step. Both databases know a text's length without reading it. */
async function nextRows(db: Db, path: Path, courseId: string): Promise<Row[]> {
  const [{ columns, key }] = path;
  const lengths = Object.entries(columns)
    .filter(([, { spec }]) => ["text", "blob"].includes(storedTypes[spec.type]))
    .map(([name]) => sql`coalesce(octet_length(${sql.ref(name)}), 0)`);
  const rows = await ofCourse(db, path, courseId)
    .select([...key, sql.join(lengths, sql` + `).as("row_bytes")])
    .limit(rowsPerStep)
    .execute();
  let bytes = 0;
  return rows.filter((row, at) => {
    bytes += Number(row.row_bytes);
    return at === 0 || bytes <= bytesPerStep;
  });
}

/** One statement for the rows that differ only in the last column of their key. */
async function deleteByKey(db: Db, { name, key }: Link, rows: readonly Row[]): Promise<void> {
  const groups = Map.groupBy(rows, (row) => JSON.stringify(key.slice(0, -1).map((column) => row[column])));
  for (const group of groups.values())
    await db
      .deleteFrom(name)
      .where((each) =>
        each.and(key.map((column) => each(column, "in", [...new Set(group.map((row) => row[column]))]))),
      )
      .execute();
}
