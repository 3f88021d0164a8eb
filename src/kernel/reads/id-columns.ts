/** The columns with ids, as the database describes them. */
import { sql } from "kysely";
import { idColumn } from "#engines/store/changes.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isPostgres } from "../schema/has-migration.ts";

/** By table and column: whether an index begins with that column. Every table is listed. */
export type IdColumns = ReadonlyMap<string, ReadonlyMap<string, boolean>>;

interface Column {
  readonly table_name: string;
  readonly name: string;
  readonly type: string;
  readonly is_indexed: number;
}

const onSqlite = sql<Column>`select t.name as table_name, c.name, lower(c.type) as type, 0 as is_indexed
    from sqlite_master t, pragma_table_info(t.name) c where t.type = 'table'
  union all select t.name, c.name, '', 1
    from sqlite_master t, pragma_index_list(t.name) i, pragma_index_info(i.name) c
    where t.type = 'table' and c.seqno = 0 and not i.partial`;

const onPostgres = sql<Column>`select relname::text as table_name, attname::text as name, atttypid::regtype::text as type,
    exists (select from pg_index where indrelid = t.oid and indkey[0] = attnum and indpred is null) as is_indexed
  from pg_class t join pg_attribute on attrelid = t.oid and attnum > 0
  where relkind = 'r' and relnamespace = current_schema()::regnamespace`;

/** Reads them for all tables. */
export async function readIdColumns(database: Database): Promise<IdColumns> {
  const { rows } = await (isPostgres(database) ? onPostgres : onSqlite).execute(tablesOf(database));
  return new Map(
    [...Map.groupBy(rows, (row) => row.table_name)].map(([table, columns]) => {
      const ids = columns.filter(({ name, type }) => type === "text" && idColumn.test(name));
      const isIndexed = (id: string) => columns.some((each) => each.name === id && each.is_indexed === 1);
      return [table, new Map(ids.map(({ name }) => [name, isIndexed(name)]))];
    }),
  );
}
