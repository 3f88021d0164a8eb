/**
 * What a read depends on, found by looking at the queries that it runs. Policies use the same snapshot, so the rows
 * that give someone their rights are included.
 */

import { type OperationNode, sql } from "kysely";
import { idColumn, rowKey } from "#engines/store/changes.ts";
import { appliedMigrations, type Database, isSnapshot, tablesOf } from "#engines/store/port.ts";
import { type TracedQuery, traces } from "../declare/query-trace.ts";
import { passTextKeys } from "../encryption/encrypted-texts.ts";
import { type IdColumns, type Source, sourcesOf } from "./query-sources.ts";

/** A commit can only affect a query if it has a key (see `Changes`) from each of these lists. */
export type Dependency = readonly (readonly string[])[];

/** A key that counts as part of every commit. */
export const anyTable = "*";

/** With more ids than this, it's cheaper to depend on the whole table. */
const idsMax = 500;

/** The ids that the rows can have, by column. Empty for all rows. */
type Ids = ReadonlyMap<string, readonly string[]>;
type AnyTables = Record<string, Record<string, unknown>>;

/** Traces reads for one schema. */
export class Tracer {
  #idColumns: IdColumns | null = null;
  readonly #sources = new WeakMap<OperationNode, readonly Source[] | null>();

  /** Runs `work` and adds its dependencies to `found`, even if it refuses. */
  async trace<T>(
    database: Database,
    found: Dependency[],
    work: (traced: Database) => Promise<T>,
  ): Promise<T> {
    const queries: TracedQuery[] = [];
    // Subqueries are built like queries, but never get their own result.
    const built = new Map<object, OperationNode[]>();
    const traced = tablesOf(database).withPlugin({
      transformQuery({ queryId, node }) {
        built.set(queryId, [...(built.get(queryId) ?? []), node]);
        return node;
      },
      async transformResult({ queryId, result }) {
        for (const node of built.get(queryId)?.splice(0) ?? [])
          queries.push({ node, fill: (value) => value });
        return result;
      },
    });
    Object.assign(traced, {
      [appliedMigrations]: database[appliedMigrations],
      [isSnapshot]: database[isSnapshot],
    });
    traces.set(traced, queries);
    passTextKeys(database, traced);
    this.#idColumns ??= await readIdColumns(database);
    const idColumns = this.#idColumns;
    try {
      return await work(traced);
    } finally {
      for (const { node, fill } of queries) {
        const sources = this.#sources.get(node) ?? sourcesOf(node, idColumns);
        this.#sources.set(node, sources);
        found.push(...(sources === null ? [[[anyTable]]] : await dependenciesOf(database, sources, fill)));
      }
    }
  }
}

async function readIdColumns(database: Database): Promise<IdColumns> {
  const tables = await tablesOf(database).introspection.getTables();
  return new Map(
    tables.map(({ name, columns }) => {
      const ids = columns.filter(
        (each) => idColumn.test(each.name) && each.dataType.toLowerCase() === "text",
      );
      return [name, new Set(ids.map((each) => each.name))];
    }),
  );
}

async function dependenciesOf(
  database: Database,
  sources: readonly Source[],
  fill: TracedQuery["fill"],
): Promise<Dependency[]> {
  const known = new Map<Source, Ids>();
  for (const source of sources) {
    const ids = new Map<string, readonly string[]>();
    for (const { column, oneOf } of source.values) {
      const values = oneOf.map(fill);
      if (values.length <= idsMax && values.every((value) => typeof value === "string"))
        ids.set(column, values);
    }
    if (ids.size > 0) known.set(source, ids);
  }
  // Follows the joins, also from sources that this loop adds. If the rows that a join starts from change, the read is
  // traced again.
  for (const [from, ids] of known) {
    for (const source of sources) {
      const link = source.links.find(({ to }) => to.every((column) => column.source === from));
      if (link === undefined || known.has(source)) continue;
      const lists: (readonly string[] | null)[] = [];
      for (const { name } of link.to)
        lists.push(ids.get(name) ?? (await idsIn(database, from.table, name, ids)));
      if (lists.every((list) => list !== null)) known.set(source, new Map([[link.column, lists.flat()]]));
    }
  }
  return sources.map((source) => {
    const ids = known.get(source);
    if (ids === undefined) return [[source.table]];
    return [...ids].map(([column, values]) => values.map((id) => rowKey(source.table, column, id)));
  });
}

/** The ids in `column` of the rows that match `where`. Null if there are too many. */
async function idsIn(
  database: Database,
  table: string,
  column: string,
  where: Ids,
): Promise<string[] | null> {
  let query = tablesOf<AnyTables>(database)
    .selectFrom(table)
    .select(sql.ref(column).as("id"))
    .limit(idsMax + 1);
  for (const [name, values] of where) {
    if (values.length === 0) return [];
    query = query.where(sql.ref(name), "in", values);
  }
  const rows = await query.execute();
  return rows.length > idsMax
    ? null
    : [...new Set(rows.map(({ id }) => id))].filter((id) => typeof id === "string");
}
