/** Finds out from a query's tree which columns its results come from, and which columns its parameters go to. */
import {
  AggregateFunctionNode,
  AliasNode,
  CaseNode,
  type ColumnUpdateNode,
  type CompiledQuery,
  DeleteQueryNode,
  FunctionNode,
  InsertQueryNode,
  type OperationNode,
  ParensNode,
  PrimitiveValueListNode,
  RawNode,
  ReferenceNode,
  SelectAllNode,
  SelectQueryNode,
  SqliteQueryCompiler,
  TableNode,
  UpdateQueryNode,
  ValueNode,
  type ValuesNode,
} from "kysely";
import { nameOf } from "../query-tree.ts";

/** What is known about each column of a table or a query's result. */
export type Relation<Fact> = ReadonlyMap<string, Fact | undefined>;
type Tables<Fact> = (name: string) => Relation<Fact> | undefined;
/** Relations with their names in a query. Those of inner queries come first. */
type Scope<Fact> = readonly (readonly [string, Relation<Fact>])[];

/** The functions that return one of their arguments. */
const choosingFunctions = new Set(["coalesce", "nullif", "min", "max"]);

/** The columns that a query or table returns, each with what `known` says about the column that it comes from. */
export function resultColumns<Fact>(
  node: OperationNode,
  known: Tables<Fact>,
  outer: Scope<Fact> = [],
): Relation<Fact> {
  const inner = unwrapped(node);
  if (inner !== undefined) return resultColumns(inner, known, outer);
  if (TableNode.is(node)) return known(nameOf(node)) ?? new Map();
  const result = new Map<string, Fact | undefined>();
  if (!isQuery(node)) return result;

  const common = new Map<string, Relation<Fact>>();
  const tables: Tables<Fact> = (name) => common.get(name) ?? known(name);
  for (const { name, expression } of node.with?.expressions ?? []) {
    const columns = resultColumns(expression, tables, outer);
    const facts = [...columns.values()];
    const renamed = name.columns?.map((column, index) => [nameOf(column), facts[index]] as const);
    common.set(nameOf(name.table), renamed === undefined ? columns : new Map(renamed));
  }

  const own = sourcesOf(node).map(
    (source) => [nameOf(source), resultColumns(source, tables, outer)] as const,
  );
  const scope = [...own, ...outer];
  for (const { selection } of (SelectQueryNode.is(node) ? node : node.returning)?.selections ?? []) {
    const { table, column } = ReferenceNode.is(selection)
      ? selection
      : { table: undefined, column: selection };
    if (!SelectAllNode.is(column)) result.set(nameOf(selection), factOf(selection, tables, scope));
    else
      for (const relation of named(own, table)) for (const [name, fact] of relation) result.set(name, fact);
  }
  // One side of a union may have a constant where the other has a column.
  for (const { expression } of SelectQueryNode.is(node) ? (node.setOperations ?? []) : [])
    for (const [name, fact] of resultColumns(expression, tables, outer))
      if (result.has(name)) result.set(name, result.get(name) ?? fact);
  return result;
}

type Query = SelectQueryNode | InsertQueryNode | UpdateQueryNode | DeleteQueryNode;

function isQuery(node: OperationNode): node is Query {
  return [SelectQueryNode, InsertQueryNode, UpdateQueryNode, DeleteQueryNode].some((kind) => kind.is(node));
}

/** Its tables and subqueries. The table that it writes to comes first. */
function sourcesOf(query: Query): OperationNode[] {
  if (InsertQueryNode.is(query)) return query.into === undefined ? [] : [query.into];
  const target = UpdateQueryNode.is(query) && query.table !== undefined ? [query.table] : [];
  return [...target, ...(query.from?.froms ?? []), ...(query.joins ?? []).map(({ table }) => table)];
}

/** What is inside an alias, parentheses or `sql.ref`. */
function unwrapped(node: OperationNode): OperationNode | undefined {
  if (AliasNode.is(node) || ParensNode.is(node)) return node.node;
  return RawNode.is(node) && node.sqlFragments.join("") === "" ? node.parameters[0] : undefined;
}

function named<Fact>(scope: Scope<Fact>, table: TableNode | undefined): Relation<Fact>[] {
  return scope.filter(([name]) => table === undefined || name === nameOf(table)).map(([, each]) => each);
}

function factOf<Fact>(node: OperationNode, tables: Tables<Fact>, scope: Scope<Fact>): Fact | undefined {
  if (SelectQueryNode.is(node)) return [...resultColumns(node, tables, scope).values()][0];
  if (ReferenceNode.is(node)) {
    const name = nameOf(node);
    return named(scope, node.table)
      .find((relation) => relation.has(name))
      ?.get(name);
  }
  return choicesOf(node)
    .map((each) => each && factOf(each, tables, scope))
    .find((fact) => fact !== undefined);
}

/** The expressions whose value `node` may return unchanged. */
function choicesOf(node: OperationNode): readonly (OperationNode | undefined)[] {
  if (CaseNode.is(node)) return [...(node.when ?? []).map(({ result }) => result), node.else];
  if (FunctionNode.is(node) && choosingFunctions.has(node.func)) return node.arguments;
  if (AggregateFunctionNode.is(node) && choosingFunctions.has(node.func)) return node.aggregated;
  return [unwrapped(node)];
}

/** What `known` says about the columns that an insert or update writes parameters to, by the parameter's index. */
export function writtenColumns<Fact>(
  { query, queryId }: CompiledQuery,
  known: Tables<Fact>,
): Map<number, Fact> {
  const written = new Map<number, Fact>();
  const [target] = InsertQueryNode.is(query) || UpdateQueryNode.is(query) ? sourcesOf(query) : [];
  if (target === undefined) return written;
  const columns = resultColumns(target, known);
  const finder = new ParameterFinder();
  finder.compileQuery(query, queryId);
  for (const [index, name] of finder.columns) {
    const fact = columns.get(name);
    if (fact !== undefined) written.set(index, fact);
  }
  return written;
}

/** Only a compiler knows the order of the parameters. It's the same for every engine. */
class ParameterFinder extends SqliteQueryCompiler {
  readonly columns = new Map<number, string>();

  protected override visitColumnUpdate({ column, value }: ColumnUpdateNode): void {
    this.#visitWritten(column, value);
  }

  protected override visitValues({ values: rows }: ValuesNode): void {
    const columns = this.nodeStack.findLast(InsertQueryNode.is)?.columns ?? [];
    for (const row of rows) {
      const values = PrimitiveValueListNode.is(row) ? row.values.map(ValueNode.create) : row.values;
      for (const [index, value] of values.entries()) this.#visitWritten(columns[index], value);
    }
  }

  #visitWritten(column: OperationNode | undefined, value: OperationNode): void {
    if (column !== undefined && ValueNode.is(value) && !value.immediate)
      this.columns.set(this.numParameters, nameOf(column));
    this.visitNode(value);
  }
}
