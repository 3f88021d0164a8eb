/**
 * Finds out which rows a command changes, by adding their ids to the RETURNING clause of each statement. That needs no
 * trigger, so it also works on Citus. RETURNING only has new values, so ids that a statement overwrites are read first.
 */
import {
  AliasNode,
  AndNode,
  BinaryOperationNode,
  ColumnNode,
  type CompiledQuery,
  DeleteQueryNode,
  InsertQueryNode,
  type OperationNode,
  OperatorNode,
  PrimitiveValueListNode,
  ReferenceNode,
  SelectionNode,
  SelectQueryNode,
  TableNode,
  UpdateQueryNode,
  ValueListNode,
  ValueNode,
  ValuesNode,
  WhereNode,
} from "kysely";
import type pg from "pg";
import { type Changes, idColumn, rowKey } from "../changes.ts";
import { nameOf } from "../query-tree.ts";
import { changesRows, type RunQuery, SharedTypesCompiler } from "./dialect.ts";

/** With more keys than this, it's cheaper to say that anything may have changed. */
const keysMax = 20_000;
/** Marks the columns that we add to a result. */
const addedPrefix = "changed:";

/** The text columns with ids, by table. */
export type IdColumns = ReadonlyMap<string, readonly string[]>;

type Write = InsertQueryNode | UpdateQueryNode | DeleteQueryNode;

export async function readIdColumns(client: pg.ClientBase): Promise<IdColumns> {
  const { rows } = await client.query<{ name: string; columns: string[] }>(
    `select relname as name, array(select attname::text from pg_attribute
       where attrelid = c.oid and atttypid = 'text'::regtype and attname ~ $1 order by attnum) as columns
     from pg_class c where relkind = 'r' and relnamespace = current_schema()::regnamespace`,
    [idColumn.source],
  );
  return new Map(rows.map(({ name, columns }) => [name, columns]));
}

/** Collects the keys of `changes.ts`. */
export class ChangeSet {
  #keys: Set<string> | null = new Set();

  add(changes: Changes): void {
    if (changes === null) this.#keys = null;
    for (const key of changes ?? []) this.#keys?.add(key);
    if ((this.#keys?.size ?? 0) > keysMax) this.#keys = null;
  }

  get changes(): Changes {
    return this.#keys === null ? null : [...this.#keys];
  }
}

/** Runs queries like `run`, and adds what they change to `changed`. */
export function notingChanges(run: RunQuery, idColumns: IdColumns, changed: ChangeSet): RunQuery {
  return async (query) => {
    const node = query.query;
    const target = isWrite(node) ? targetOf(node) : null;
    const columns = target === null ? undefined : idColumns.get(target.table);
    if (!isWrite(node) || target === null || columns === undefined) {
      const result = await run(query);
      if (changesRows.has(result.command) || writesInWithClause(node)) changed.add(null);
      return result;
    }
    const { table, alias } = target;
    const overwritten = columns.filter((column) => overwrites(node, column));
    const rowsBefore = overwritten.length === 0 ? undefined : selectRowsBefore(node, target);
    if (rowsBefore === null || writesInWithClause(node)) changed.add(null);
    const added = columns.map((column) => `"${alias}"."${column}" as "${addedPrefix}${column}"`).join(", ");
    const clause = added === "" ? "" : `${node.returning === undefined ? " returning" : ","} ${added}`;
    // They run in this order, in one round trip.
    const [{ rows: before }, result] = await Promise.all([
      rowsBefore == null ? { rows: [] } : run(selecting(overwritten, alias, rowsBefore, query)),
      run({ ...query, sql: query.sql + clause }),
    ]);
    if (result.rowCount === 0) return result;
    const keys = [table];
    for (const column of columns) {
      const name = addedPrefix + column;
      for (const id of [...before.map((row) => row[column]), ...result.rows.map((row) => row[name])])
        if (typeof id === "string") keys.push(rowKey(table, column, id));
      for (const row of result.rows) delete row[name];
    }
    changed.add(keys);
    return node.returning === undefined ? { ...result, rows: [] } : result;
  };
}

/** The only table that a statement changes. Null if we can't tell. */
export function writtenTable(node: OperationNode): string | null {
  return isWrite(node) && !writesInWithClause(node) ? (targetOf(node)?.table ?? null) : null;
}

function isWrite(node: OperationNode): node is Write {
  return InsertQueryNode.is(node) || UpdateQueryNode.is(node) || DeleteQueryNode.is(node);
}

function writesInWithClause(node: OperationNode): boolean {
  const expressions = isWrite(node) || SelectQueryNode.is(node) ? (node.with?.expressions ?? []) : [];
  return expressions.some(({ expression }) => isWrite(expression));
}

interface Target {
  readonly node: OperationNode;
  readonly table: string;
  readonly alias: string;
}

/** The table that a statement writes to. Null if it isn't a plain table. */
function targetOf(write: Write): Target | null {
  const node = InsertQueryNode.is(write)
    ? write.into
    : UpdateQueryNode.is(write)
      ? write.table
      : write.from.froms[0];
  if (node === undefined) return null;
  const named = AliasNode.is(node) ? node.node : node;
  if (!TableNode.is(named)) return null;
  return { node, table: nameOf(named), alias: nameOf(node) };
}

/** Whether the statement may give an existing row another value in `column`. */
function overwrites(write: Write, column: string): boolean {
  if (DeleteQueryNode.is(write)) return false;
  const updates = (UpdateQueryNode.is(write) ? write.updates : write.onConflict?.updates) ?? [];
  // A column without a name is raw SQL, and could be any.
  return updates.some((update) => [column, ""].includes(nameOf(update.column)));
}

/** A query for at least the rows that `write` is about to update. Null if we can't tell which they are. */
function selectRowsBefore(write: Write, target: Target): SelectQueryNode | null {
  if (UpdateQueryNode.is(write)) {
    const select = SelectQueryNode.createFrom([target.node, ...(write.from?.froms ?? [])], write.with);
    return {
      ...select,
      ...(write.joins && { joins: write.joins }),
      ...(write.where && { where: write.where }),
    };
  }
  if (!InsertQueryNode.is(write) || write.values === undefined || !ValuesNode.is(write.values)) return null;
  const rows = write.values.values.map((row) =>
    PrimitiveValueListNode.is(row) ? row.values.map(ValueNode.create) : row.values,
  );
  const conditions: OperationNode[] = [];
  for (const key of write.onConflict?.columns ?? []) {
    const index = write.columns?.findIndex((column) => nameOf(column) === nameOf(key)) ?? -1;
    const values = rows.map((row) => row[index]);
    if (!values.every((value) => value !== undefined && ValueNode.is(value))) return null;
    conditions.push(BinaryOperationNode.create(key, OperatorNode.create("in"), ValueListNode.create(values)));
  }
  if (conditions.length === 0) return null;
  const where = WhereNode.create(conditions.reduce((all, each) => AndNode.create(all, each)));
  return { ...SelectQueryNode.createFrom([target.node]), where };
}

/** Compiles `rows` for these columns. A prepared query has placeholders in its tree, which get the values of `write`. */
function selecting(
  columns: readonly string[],
  alias: string,
  rows: SelectQueryNode,
  write: CompiledQuery,
): CompiledQuery {
  const compiler = new SharedTypesCompiler();
  const placeholders = compiler.compileQuery(write.query, write.queryId).parameters;
  const values = new Map(placeholders.map((placeholder, index) => [placeholder, write.parameters[index]]));
  const selections = columns.map((column) =>
    SelectionNode.create(ReferenceNode.create(ColumnNode.create(column), TableNode.create(alias))),
  );
  const compiled = compiler.compileQuery({ ...rows, selections }, write.queryId);
  return { ...compiled, parameters: compiled.parameters.map((placeholder) => values.get(placeholder)) };
}
