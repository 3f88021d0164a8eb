/**
 * Finds the tables that a query reads, and what its conditions say about the ids of the rows that matter. Whatever we
 * don't understand is left out, so the result can name too many rows, but never too few.
 */
import {
  AliasNode,
  FunctionNode,
  type OperationNode,
  ParensNode,
  PrimitiveValueListNode,
  RawNode,
  ReferenceNode,
  SelectQueryNode,
  TableNode,
  ValueNode,
} from "kysely";
import { equalities, nameOf, nodesIn } from "#engines/store/query-tree.ts";
import type { IdColumns } from "./id-columns.ts";

/** One use of a table in a query. */
export interface Source {
  readonly table: string;
  /** A row only matters if each of these columns has one of the values… */
  readonly values: { readonly column: string; readonly oneOf: readonly unknown[] }[];
  /** …and each of these equals one of the columns of a row that matters in another source. */
  readonly links: { readonly column: string; readonly to: readonly Column[] }[];
}

interface Column {
  readonly source: Source;
  readonly name: string;
  /** False if it comes from a subquery in which rows affect each other, for example through a limit. */
  readonly canNarrow: boolean;
}

/** The id columns of a table or subquery, by the names that they have outside. */
type Relation = ReadonlyMap<string, Column>;
/** Relations by their names in a query. */
type Scope = ReadonlyMap<string, Relation>;

/** Null if the query may read any table. */
export function sourcesOf(query: OperationNode, idColumns: IdColumns): readonly Source[] | null {
  const sources: Source[] = [];
  const selects = new Map<OperationNode, Relation>();
  let hasRawTables = false;
  let windows = 0;
  let isUnusual = false;

  function visit(node: OperationNode, scope: Scope): Relation {
    if (AliasNode.is(node) || ParensNode.is(node)) return visit(node.node, scope);
    if (SelectQueryNode.is(node)) return select(node, scope);
    if (TableNode.is(node)) {
      const source: Source = { table: nameOf(node), values: [], links: [] };
      sources.push(source);
      const names = [...(idColumns.get(source.table)?.keys() ?? [])];
      return new Map(names.map((name) => [name, { source, name, canNarrow: true }]));
    }
    const raw = RawNode.is(node) ? node.sqlFragments.join(" ") : "";
    hasRawTables ||= /\b(from|join)\b/i.test(raw);
    isUnusual ||= node.kind === "WithNode";
    if (node.kind === "OverNode" || /\bover\b/i.test(raw)) windows++;
    if (!ReferenceNode.is(node) && !ValueNode.is(node) && !PrimitiveValueListNode.is(node))
      for (const child of nodesIn(node)) visit(child, scope);
    return new Map();
  }

  function select(node: SelectQueryNode, outer: Scope): Relation {
    const { from, joins = [], setOperations = [], ...rest } = node;
    const tables = [...(from?.froms ?? []), ...joins.map(({ table }) => table)];
    const own: Scope = new Map(tables.map((table) => [nameOf(table), visit(table, outer)]));
    const scope = new Map([...outer, ...own]);
    const narrow = (condition: OperationNode | undefined, narrowed: Scope) => {
      for (const [left, right] of equalities(condition)) {
        const column = columnIn(left, narrowed, narrowed);
        if (column?.canNarrow !== true) continue;
        const oneOf = ValueNode.is(right) ? [right.value] : PrimitiveValueListNode.is(right) && right.values;
        const [selected] = selects.get(right)?.values() ?? [];
        const to = alternatives(right).map((each) => selected ?? columnIn(each, scope, own));
        if (oneOf) column.source.values.push({ column: column.name, oneOf });
        else if (to.every((each) => each !== undefined))
          column.source.links.push({ column: column.name, to });
      }
    };

    const windowsBefore = windows;
    for (const child of nodesIn(rest)) visit(child, scope);
    narrow(node.where?.where, own);
    for (const { joinType, table, on } of joins) {
      if (on !== undefined) visit(on, scope);
      if (joinType === "InnerJoin" || joinType === "CrossJoin") narrow(on?.on, own);
      // Rows on the left are part of the answer whether they match or not.
      else if (joinType === "LeftJoin")
        narrow(on?.on, new Map([...own].filter(([name]) => name === nameOf(table))));
      else isUnusual = true;
    }
    for (const other of setOperations) visit(other, outer);

    const selected = new Map<string, Column>();
    const isPlain =
      windows === windowsBefore && !(node.limit ?? node.offset ?? node.fetch ?? node.distinctOn);
    for (const { selection } of setOperations.length === 0 ? (node.selections ?? []) : []) {
      const column = columnIn(AliasNode.is(selection) ? selection.node : selection, own, own);
      if (column !== undefined)
        selected.set(nameOf(selection), { ...column, canNarrow: column.canNarrow && isPlain });
    }
    selects.set(node, selected);
    return selected;
  }

  visit(query, new Map());
  if (hasRawTables) return null;
  return isUnusual ? sources.map(({ table }) => ({ table, values: [], links: [] })) : sources;
}

function alternatives(node: OperationNode): readonly OperationNode[] {
  return FunctionNode.is(node) && node.func === "coalesce" ? node.arguments : [node];
}

/** The id column that `node` refers to. Without the name of a table, it must be in `own`. */
function columnIn(node: OperationNode, scope: Scope, own: Scope): Column | undefined {
  if (!ReferenceNode.is(node)) return undefined;
  const name = nameOf(node);
  if (node.table !== undefined) return scope.get(nameOf(node.table))?.get(name);
  return [...own.values()].find((relation) => relation.has(name))?.get(name);
}
