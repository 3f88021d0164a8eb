/** Reads and writes the rows of any table, the same way on every engine. */
import { type Compilable, type Expression, type SqlBool, sql } from "kysely";
import type { UnorderedEvent } from "../event-log.ts";
import { type Database, type Store, tablesOf, type WriteTransaction } from "../port.ts";
import { asStored } from "../values/conversion.ts";

export type Row = Readonly<Record<string, unknown>>;
type Engine = Store["engine"];

export interface Table {
  readonly name: string;
  /** Sorted by name, because their order depends on the history of a database. */
  readonly columns: readonly string[];
  /** The columns of the primary key, in its order. */
  readonly key: readonly string[];
}

/** Keeps statements below SQLite's limits for parameters and for the depth of a condition. */
const statementRowsMax = 200;

type Column = { table_name: string; column_name: string; key_place: number | null };

const columnsQueries = {
  sqlite: sql<Column>`select t.name as table_name, c.name as column_name, nullif(c.pk, 0) as key_place
    from sqlite_schema t, pragma_table_info(t.name) c
    where t.type = 'table' and t.name not glob '_*' and t.name not glob 'sqlite_*'`,
  postgres: sql<Column>`select t.relname as table_name, c.attname as column_name,
      array_position(k.conkey, c.attnum) as key_place
    from pg_class t join pg_attribute c on c.attrelid = t.oid and c.attnum > 0 and not c.attisdropped
    left join pg_constraint k on k.conrelid = t.oid and k.contype = 'p'
    where t.relkind = 'r' and t.relnamespace = current_schema()::regnamespace and t.relname !~ '^store_'
      and not exists (select from pg_depend where objid = t.oid and deptype = 'e')`,
};

/** The tables of the kernel and the slices, by name. Those of the store itself differ between engines. */
export async function tablesIn(database: Database, engine: Engine): Promise<Table[]> {
  const { rows } = await columnsQueries[engine].execute(tablesOf(database));
  return [...Map.groupBy(rows, (row) => row.table_name)]
    .map(([name, columns]) => ({
      name,
      columns: columns.map((column) => column.column_name).sort(),
      key: columns
        .filter((column) => column.key_place !== null)
        .sort((one, other) => Number(one.key_place) - Number(other.key_place))
        .map((column) => column.column_name),
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

const anyTables = (database: Database) => tablesOf<Record<string, Row>>(database);

/** A copy has the same bytes, so nothing is converted or checked. */
export async function runAsStored(database: Database, query: Compilable): Promise<Row[]> {
  return (await anyTables(database).executeQuery<Row>(asStored(query.compile()))).rows;
}

/** Rows whose keys come after that of `after`, up to and including that of `upTo`. Null is no limit. */
export interface KeyRange {
  readonly after: Row | null;
  readonly upTo: Row | null;
}

/** In the order of their keys, which is the same on every engine. */
export function rowsInRange(
  database: Database,
  table: Table,
  range: KeyRange,
  limit?: number,
): Promise<Row[]> {
  const key = sql.join(table.key.map((column) => sql.ref(column)));
  const valuesOf = (row: Row) => sql.join(table.key.map((column) => row[column]));
  let query = anyTables(database).selectFrom(table.name).selectAll();
  if (range.after !== null) query = query.where(sql<SqlBool>`(${key}) > (${valuesOf(range.after)})`);
  if (range.upTo !== null) query = query.where(sql<SqlBool>`(${key}) <= (${valuesOf(range.upTo)})`);
  for (const column of table.key) query = query.orderBy(column);
  return runAsStored(database, limit === undefined ? query : query.limit(limit));
}

export async function rowsWithKeys(database: Database, table: Table, keys: readonly Row[]): Promise<Row[]> {
  const rows: Row[] = [];
  for (const some of batchesOf(keys))
    rows.push(
      ...(await runAsStored(
        database,
        anyTables(database).selectFrom(table.name).selectAll().where(hasKey(table, some)),
      )),
    );
  return rows;
}

export async function deleteRows(database: Database, table: Table, keys: readonly Row[]): Promise<void> {
  for (const some of batchesOf(keys))
    await anyTables(database).deleteFrom(table.name).where(hasKey(table, some)).execute();
}

/** Leaves out rows that break a unique index. */
export async function insertRows(database: Database, table: Table, rows: readonly Row[]): Promise<void> {
  for (const some of batchesOf(rows))
    await runAsStored(
      database,
      anyTables(database)
        .insertInto(table.name)
        .values(some)
        .onConflict((conflict) => conflict.doNothing()),
    );
}

function hasKey({ key }: Table, rows: readonly Row[]): Expression<SqlBool> {
  const matches = (row: Row) =>
    sql.join(
      key.map((column) => sql`${sql.ref(column)} = ${row[column]}`),
      sql` and `,
    );
  return sql`${sql.join(rows.map(matches), sql` or `)}`;
}

function* batchesOf(rows: readonly Row[]): Generator<Row[]> {
  for (let start = 0; start < rows.length; start += statementRowsMax)
    yield rows.slice(start, start + statementRowsMax);
}

/** What an engine knows about the event log outside its table. */
export interface EventLogTail {
  /** The last position that was handed out. */
  readonly last: number;
  /** Committed events that have no position yet. */
  readonly pending: readonly UnorderedEvent[];
}

export async function readEventLogTail(database: Database, engine: Engine): Promise<EventLogTail> {
  const db = tablesOf(database);
  const counter =
    engine === "sqlite"
      ? sql<{ last: number }>`select last from _event_position`
      : sql<{
          last: number;
        }>`select case when is_called then last_value else 0 end as last from store_event_positions`;
  const pending = sql<UnorderedEvent>`select type, data, at from store_pending_events where position is null order by serial`;
  return {
    last: (await counter.execute(db)).rows[0]?.last ?? 0,
    pending: engine === "sqlite" ? [] : (await pending.execute(db)).rows,
  };
}

/** Makes a copy of the event log continue where the original ended. */
export async function continueEventLog(
  tx: WriteTransaction,
  engine: Engine,
  { last, pending }: EventLogTail,
): Promise<void> {
  const setCounter =
    engine === "sqlite"
      ? sql`update _event_position set last = ${last}`
      : sql`select setval('store_event_positions', ${Math.max(last, 1)})`;
  await setCounter.execute(tablesOf(tx.database));
  if (pending.length > 0) await tx.appendEvents(pending);
}
