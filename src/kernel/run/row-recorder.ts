/** Finds out which rows a command has added, changed or removed, by reading the rows of each statement before it runs. */

import { isDeepStrictEqual } from "node:util";
import {
  type CompiledQuery,
  DeleteQueryNode,
  ExpressionWrapper,
  InsertQueryNode,
  type Kysely,
  type OperationNode,
  OperationNodeTransformer,
  PrimitiveValueListNode,
  RawNode,
  SelectQueryNode,
  type SqlBool,
  sql,
  TableNode,
  UpdateQueryNode,
  ValueNode,
  ValuesNode,
  type WhereNode,
} from "kysely";
import { assert, present } from "#base/assert.ts";
import { handleOver } from "#engines/store/handle.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { nameOf } from "#engines/store/query-tree.ts";
import type { AnyRow, RowChange } from "../access/guards.ts";
import type { DeclaredTables } from "../declare/table.ts";
import { onSameSnapshot } from "../reads/same-snapshot.ts";

/** Replaces the values in a query's tree. */
class WithValues extends OperationNodeTransformer {
  readonly #values: ReadonlyMap<unknown, unknown>;

  constructor(values: ReadonlyMap<unknown, unknown>) {
    super();
    this.#values = values;
  }

  readonly #fill = (value: unknown) => (this.#values.has(value) ? this.#values.get(value) : value);

  protected override transformValue(node: ValueNode): ValueNode {
    return { ...node, value: this.#fill(node.value) };
  }

  protected override transformPrimitiveValueList(node: PrimitiveValueListNode): PrimitiveValueListNode {
    return { ...node, values: node.values.map(this.#fill) };
  }
}

/** Records the writes of one command. It costs nothing unless a guard calls `watch`. */
export class RowRecorder {
  readonly #db: Kysely<Record<string, AnyRow>>;
  #tables: DeclaredTables | null = null;
  /** Each row that a statement has touched, as it was before the first one. `row` has at least its key. */
  readonly #touched = new Map<string, { table: string; row: AnyRow; isNew: boolean }>();

  constructor(database: Database) {
    this.#db = tablesOf(database);
  }

  /** Records these tables too. The returned function lists the changes so far, without rows that were changed and then restored. */
  watch(tables: DeclaredTables): () => Promise<RowChange[]> {
    this.#tables = { ...this.#tables, ...tables };
    return async () => {
      const changes: RowChange[] = [];
      for (const { table, row, isNew } of this.#touched.values()) {
        const key = tables[table]?.key;
        if (key === undefined) continue;
        const [after = null] = await this.#rowsLike(table, key, row);
        const before = isNew ? null : row;
        if (!isDeepStrictEqual(before, after)) changes.push({ table, before, after });
      }
      return changes;
    };
  }

  /** The handle that the command must write with. Null if nothing is watched. */
  handle(): Database | null {
    if (this.#tables === null) return null;
    const db = this.#db;
    const run = async (query: CompiledQuery) => {
      await this.#record(query);
      return db.getExecutor().executeQuery(query);
    };
    return onSameSnapshot(
      db,
      handleOver(db.getExecutor(), () => db.introspection, run),
    );
  }

  async #record({ query: built, queryId, parameters, sql: text }: CompiledQuery): Promise<void> {
    if (SelectQueryNode.is(built)) return;
    // The tree of a prepared statement only has placeholders.
    const places = this.#db.getExecutor().compileQuery(built, queryId).parameters;
    const query = new WithValues(new Map(places.map((place, at) => [place, parameters[at]]))).transformNode(
      built,
    );
    if (InsertQueryNode.is(query)) return this.#recordInsert(query);
    if (UpdateQueryNode.is(query)) return this.#recordWhere(query.table, query.where);
    if (DeleteQueryNode.is(query)) return this.#recordWhere(query.from.froms[0], query.where);
    if (RawNode.is(query) && !/^\s*select\b/i.test(text))
      assert(
        !text.split(/\W+/).some((word) => this.#tables?.[word]),
        "raw SQL can't write to a watched table",
      );
  }

  async #recordWhere(target: OperationNode | undefined, where: WhereNode | undefined): Promise<void> {
    assert(
      target !== undefined && TableNode.is(target),
      "a watched statement writes to one table, without an alias",
    );
    const table = nameOf(target);
    if (!this.#tables?.[table]) return;
    const all = this.#db.selectFrom(table).selectAll();
    const found = where ? all.where(new ExpressionWrapper<never, never, SqlBool>(where.where)) : all;
    for (const row of await found.execute()) this.#touch(table, row, false);
  }

  async #recordInsert({ into, columns = [], values, onConflict }: InsertQueryNode): Promise<void> {
    const table = nameOf(present(into, "an insert names its table"));
    const key = this.#tables?.[table]?.key;
    if (key === undefined) return;
    for (const given of await this.#valuesOf(present(values, "an insert has values"))) {
      const row = Object.fromEntries(columns.map((column, at) => [nameOf(column), given[at]]));
      const [existing] = onConflict
        ? await this.#rowsLike(table, onConflict.columns?.map(nameOf) ?? key, row)
        : [];
      this.#touch(table, existing ?? row, existing === undefined);
    }
  }

  /** The rows of an insert, which are listed or come from a query. */
  async #valuesOf(values: OperationNode): Promise<(readonly unknown[])[]> {
    if (!ValuesNode.is(values)) {
      const { rows } = await sql<AnyRow>`select * from ${new ExpressionWrapper(values)} as added`.execute(
        this.#db,
      );
      return rows.map((row) => Object.values(row));
    }
    return values.values.map((row) =>
      PrimitiveValueListNode.is(row)
        ? row.values
        : row.values.map((each) => (ValueNode.is(each) ? each.value : null)),
    );
  }

  #rowsLike(table: string, columns: readonly string[], row: AnyRow): Promise<AnyRow[]> {
    const all = this.#db.selectFrom(table).selectAll();
    return columns.reduce((query, column) => query.where(column, "=", row[column]), all).execute();
  }

  #touch(table: string, row: AnyRow, isNew: boolean): void {
    const id = JSON.stringify([table, this.#tables?.[table]?.key.map((column) => row[column])]);
    if (!this.#touched.has(id)) this.#touched.set(id, { table, row, isNew });
  }
}
