/** Helpers for reading the trees that Kysely builds of queries. */
import { channel } from "node:diagnostics_channel";
import {
  AliasNode,
  AndNode,
  BinaryOperationNode,
  ColumnNode,
  IdentifierNode,
  type OperationNode,
  OperatorNode,
  ParensNode,
  ReferenceNode,
  TableNode,
} from "kysely";

/** Gets every `CompiledQuery` that Kysely runs. Tests use it to check that Citus would allow them. */
export const queryChannel = channel("lyceum:store:query");

/** The comparisons with `=` or `in` that must all be true, in both directions. */
export function equalities(node: OperationNode | undefined): (readonly [OperationNode, OperationNode])[] {
  if (node === undefined) return [];
  if (ParensNode.is(node)) return equalities(node.node);
  if (AndNode.is(node)) return [...equalities(node.left), ...equalities(node.right)];
  if (!BinaryOperationNode.is(node) || !OperatorNode.is(node.operator)) return [];
  const { leftOperand: left, rightOperand: right } = node;
  if (node.operator.operator === "in") return [[left, right]];
  return node.operator.operator === "="
    ? [
        [left, right],
        [right, left],
      ]
    : [];
}

/** The name that a table or column has in a query. Empty for anything else. */
export function nameOf(node: OperationNode): string {
  if (AliasNode.is(node)) return nameOf(node.alias);
  if (TableNode.is(node)) return node.table.identifier.name;
  if (ReferenceNode.is(node) || ColumnNode.is(node)) return nameOf(node.column);
  return IdentifierNode.is(node) ? node.name : "";
}

/** The nodes right below `parent`. */
export function nodesIn(parent: object): OperationNode[] {
  return Object.values(parent)
    .flat()
    .filter((value) => typeof value === "object" && value !== null && "kind" in value);
}
