/**
 * What Citus refuses on distributed tables, checked without Citus. The rules are those of "SQL Support and Workarounds"
 * in its documentation. They are a little stricter than Citus, which allows more if a query only reaches one shard.
 */
import {
  AliasNode,
  type ColumnUpdateNode,
  type CompiledQuery,
  DeleteQueryNode,
  InsertQueryNode,
  type OperationNode,
  PrimitiveValueListNode,
  ReferenceNode,
  SelectQueryNode,
  TableNode,
  UpdateQueryNode,
  ValueNode,
  ValuesNode,
} from "kysely";
import type { Distribution } from "../postgres/distribute.ts";
import { equalities, nameOf, nodesIn, queryChannel } from "../query-tree.ts";

/** A table in a query. `column` is its distribution column, if it has one. */
interface Source {
  readonly table: string;
  readonly alias: string;
  readonly column: string | undefined;
}

type Statement = SelectQueryNode | UpdateQueryNode | DeleteQueryNode;

const watched = new Map<string, string>();
const checked = new Set<string>();

/** From now on, a query on these tables that Citus would refuse makes the running test fail, on every engine. */
export function requireCitusRules(distribution: Distribution): void {
  if (watched.size === 0) queryChannel.subscribe((query) => check(query as CompiledQuery));
  const countBefore = watched.size;
  for (const [table, column] of distribution) watched.set(table, column);
  // A query that has passed may use one of the new tables.
  if (watched.size > countBefore) checked.clear();
}

function check({ sql, query }: CompiledQuery): void {
  if (checked.has(sql)) return;
  checked.add(sql);
  if (!watched.keys().some((table) => sql.includes(table))) return;
  const problems = queryProblems(query, watched);
  if (problems.length > 0)
    throw new Error(
      `Citus wouldn't allow this query (see docs/design/tables.md): ${problems.join("; ")}\n${sql}`,
    );
}

/** Why Citus would refuse this primary or unique key, or null. */
export function keyProblem(table: string, key: readonly string[], distribution: Distribution): string | null {
  const column = distribution.get(table);
  if (column === undefined || key.includes(column)) return null;
  return `the key (${key.join(", ")}) of ${table} must include ${column}`;
}

/** Why Citus would refuse this query. Empty if it wouldn't. */
export function queryProblems(query: OperationNode, distribution: Distribution): string[] {
  const problems = new Set<string>();

  function sourceOf(node: OperationNode): Source[] {
    const named = AliasNode.is(node) ? node.node : node;
    if (!TableNode.is(named)) return [];
    return [{ table: nameOf(named), alias: nameOf(node), column: distribution.get(nameOf(named)) }];
  }

  /** `levels` are the tables of the enclosing statements, from the nearest on. */
  function visit(node: OperationNode, levels: readonly (readonly Source[])[]): void {
    if (InsertQueryNode.is(node)) checkInsert(node);
    const own = isStatement(node) ? tablesIn(node).flatMap(sourceOf) : [];
    if (isStatement(node)) checkJoins(node, own, levels);
    if (UpdateQueryNode.is(node)) checkUpdates(own[0], node.updates ?? []);
    for (const child of childrenOf(node)) visit(child, isStatement(node) ? [own, ...levels] : levels);
  }

  function checkUpdates(target: Source | undefined, updates: readonly ColumnUpdateNode[]): void {
    for (const { column, value } of updates)
      if (nameOf(column) === target?.column && nameOf(value) !== target.column)
        problems.add(`${target.table}.${target.column} can't be updated: delete the row and insert it again`);
  }

  function checkInsert({ into, values, onConflict }: InsertQueryNode): void {
    const [target] = into === undefined ? [] : sourceOf(into);
    if (target?.column === undefined) return;
    checkUpdates(target, onConflict?.updates ?? []);
    const key = onConflict?.columns?.map(nameOf);
    const problem = key === undefined ? null : keyProblem(target.table, key, distribution);
    if (problem !== null) problems.add(`in ON CONFLICT, ${problem}`);
    const parts = [
      ...(values !== undefined && ValuesNode.is(values) ? [values] : []),
      ...(onConflict ? [onConflict] : []),
    ];
    if (parts.some((part) => descendantsOf(part).some(SelectQueryNode.is)))
      problems.add(`an insert into ${target.table} can't have a subquery among its values`);
  }

  function checkJoins(
    statement: Statement,
    own: readonly Source[],
    levels: readonly (readonly Source[])[],
  ): void {
    const aliases = new Set(
      descendantsOf(statement).flatMap((node) =>
        ReferenceNode.is(node) && node.table ? [nameOf(node.table)] : [],
      ),
    );
    const inner = new Set(descendantsOf(statement).filter(isStatement).flatMap(tablesIn).map(nameOf));
    const correlated = levels.flat().filter(({ alias }) => aliases.has(alias) && !inner.has(alias));
    const [distributed, ordinary] = [own.filter(isDistributed), own.filter((each) => !isDistributed(each))];
    const isNearDistributed = (each: Source) =>
      levels.some((level) => level.includes(each) && level.some(isDistributed));
    const mixed = correlated.find(
      (each) =>
        (ordinary.length > 0 && isNearDistributed(each)) || (distributed.length > 0 && !isDistributed(each)),
    );
    const [parent = []] = levels;
    if (
      distributed.length > 0 &&
      correlated.length === 0 &&
      parent.some(isDistributed) &&
      !parent.every(isDistributed)
    )
      problems.add(
        `a join of ${parent.map(({ table }) => table).join(", ")} can't have a subquery on a distributed table`,
      );
    if (mixed !== undefined)
      problems.add(
        `a subquery on ${own.map(({ table }) => table).join(", ")} can't refer to the outer ${mixed.table}: use a join or "in"`,
      );
    const together = [...distributed, ...(distributed.length > 0 ? correlated.filter(isDistributed) : [])];
    const pairs = [statement.where?.where, ...(statement.joins ?? []).map(({ on }) => on?.on)].flatMap(
      equalities,
    );
    const isColumnOf = (node: OperationNode, { alias, column }: Source) =>
      ReferenceNode.is(node) &&
      nameOf(node) === column &&
      (node.table === undefined || nameOf(node.table) === alias);
    // A loop over a Set also visits the items that are added during it, so this follows joins transitively.
    const joined = new Set(together.slice(0, 1));
    for (const known of joined)
      for (const other of together)
        if (pairs.some(([left, right]) => isColumnOf(left, known) && isColumnOf(right, other)))
          joined.add(other);
    if (joined.size < together.length)
      problems.add(
        `the join must compare ${together.map(({ alias, column }) => `${alias}.${column}`).join(" = ")}`,
      );
  }

  visit(query, []);
  return [...problems];
}

const isDistributed = ({ column }: Source) => column !== undefined;

function isStatement(node: OperationNode): node is Statement {
  return SelectQueryNode.is(node) || UpdateQueryNode.is(node) || DeleteQueryNode.is(node);
}

/** The table that is written comes first. */
function tablesIn(node: Statement): OperationNode[] {
  return [
    ...(UpdateQueryNode.is(node) && node.table !== undefined ? [node.table] : []),
    ...(node.from?.froms ?? []),
    ...(DeleteQueryNode.is(node) ? (node.using?.tables ?? []) : []),
    ...(node.joins ?? []).map(({ table }) => table),
  ];
}

/** Values are left out, because a caller's object can look like a node. */
function childrenOf(node: OperationNode): OperationNode[] {
  return ValueNode.is(node) || PrimitiveValueListNode.is(node) ? [] : nodesIn(node);
}

function descendantsOf(node: OperationNode): OperationNode[] {
  return [node, ...childrenOf(node).flatMap(descendantsOf)];
}
