/** Which rows a statement depends on: those that its conditions name, and those that its joins lead to. */
import {
  type CompiledQuery,
  OperationNodeTransformer,
  PrimitiveValueListNode,
  type QueryExecutor,
  ValueNode,
} from "kysely";
import type { Dependency } from "#engines/store/change-history.ts";
import { anyTable, keyNumber, rowKeyNumbers } from "#engines/store/changes.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { IdColumns } from "./id-columns.ts";
import { type Source, sourcesOf } from "./query-sources.ts";

/** If a join starts from more rows than this, it's cheaper to depend on the whole table. */
const idsMax = 1_000;

/** The ids that the rows can have, by column. */
type Ids = ReadonlyMap<string, readonly string[]>;
type AnyTables = Record<string, Record<string, unknown>>;

/** What all statements with the same SQL have in common. */
export interface Analysis {
  /** Null if it may read any table. */
  readonly sources: readonly Source[] | null;
  readonly idColumns: IdColumns;
}

/** Takes the place of one of a statement's parameters. */
class Parameter {
  index = -1;
}

class WithoutValues extends OperationNodeTransformer {
  protected override transformValue(node: ValueNode): ValueNode {
    return node.immediate ? node : ValueNode.create(new Parameter());
  }

  protected override transformPrimitiveValueList({ values }: PrimitiveValueListNode): PrimitiveValueListNode {
    return PrimitiveValueListNode.create(values.map(() => new Parameter()));
  }
}

/** Analyzes a statement that `compiler` has compiled. */
export function analyze(
  { query, queryId, sql }: CompiledQuery,
  compiler: QueryExecutor,
  idColumns: IdColumns,
): Analysis {
  const general = compiler.compileQuery(new WithoutValues().transformNode(query), queryId);
  for (const [index, parameter] of general.parameters.entries())
    if (parameter instanceof Parameter) parameter.index = index;
  return { sources: general.sql === sql ? sourcesOf(general.query, idColumns) : null, idColumns };
}

/** Follows joins with queries on `database`, but only where an index serves them. */
export async function dependenciesOf(
  database: Database,
  { sources, idColumns }: Analysis,
  parameters: readonly unknown[],
): Promise<Dependency[]> {
  if (sources === null) return [wholeTable(anyTable)];
  const known = new Map<Source, Ids>();
  for (const source of sources) {
    const ids = new Map<string, readonly string[]>();
    for (const { column, oneOf } of source.values) {
      const values = oneOf.map((value) => (value instanceof Parameter ? parameters[value.index] : value));
      if (values.every((value) => typeof value === "string")) ids.set(column, values);
    }
    if (ids.size > 0) known.set(source, ids);
  }
  // Follows the joins, also from sources that this loop adds. If the rows that a join starts from change, the read is
  // traced again.
  for (const [from, ids] of known) {
    for (const source of sources) {
      const link = source.links.find(({ to }) => to.every((column) => column.source === from));
      if (link === undefined || known.has(source)) continue;
      const isIndexed = [...ids.keys()].some((column) => idColumns.get(from.table)?.get(column));
      const lists: (readonly string[] | null)[] = [];
      for (const { name } of link.to)
        lists.push(ids.get(name) ?? (isIndexed ? await idsIn(database, from.table, name, ids) : null));
      if (lists.every((list) => list !== null)) known.set(source, new Map([[link.column, lists.flat()]]));
    }
  }
  return sources.map((source) => {
    const { table } = source;
    const ids = known.get(source);
    if (ids === undefined) return wholeTable(table);
    const keys = [...ids].map(([column, values]) => rowKeyNumbers(table, column, values));
    // The shortest list is the fastest to rule a change out.
    return { table, keys: keys.sort((one, other) => one.length - other.length) };
  });
}

function wholeTable(table: string): Dependency {
  return { table, keys: [[keyNumber(table)]] };
}

/** Whether every change to its table affects it. */
export function isWholeTable({ table, keys }: Dependency): boolean {
  return keys[0]?.[0] === keyNumber(table);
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
    .select(column)
    .limit(idsMax + 1);
  for (const [name, values] of where) {
    if (values.length === 0) return [];
    query = query.where(name, "in", values);
  }
  const rows = await query.execute();
  return rows.length > idsMax
    ? null
    : [...new Set(rows.map((row) => row[column]))].filter((id) => typeof id === "string");
}
