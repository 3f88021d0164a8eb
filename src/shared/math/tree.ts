/** What typed mathematics means. The preview draws this tree, and the server grades it. Operators have MathJSON's names. */

/** A number that isn't negative, a variable such as `omega_0`, or an operator. Differences are sums, and brackets are gone. */
export type Tree = number | string | Branch;

/** A constant, such as `Pi`, has no operands. */
export interface Branch {
  readonly operator: string;
  readonly operands: readonly Tree[];
}

export const inequalities = ["NotEqual", "Less", "LessEqual", "Greater", "GreaterEqual"];
export const relations = ["Equal", ...inequalities];
/** `(1, 2)`, `[1, 2]`, `<1, 2>` and `[[1, 2], [3, 4]]`. The first two can also be intervals. */
export const arrays = ["Tuple", "List", "Vector", "Matrix"];
/** `2, 3`, `{2, 3}`, `2 or 3` and `2 and 3` */
export const enumerations = ["Sequence", "Set", "Or", "And"];
export const setOperators = ["Union", "Intersection", "SetMinus"];
export const realSets = ["Interval", ...setOperators, "RealNumbers"];

/** An operator with its operands. Sums of sums and products of products become one. */
export function node(operator: string, ...operands: readonly Tree[]): Branch {
  const isFlat = ["Add", "Multiply", "And", "Or", "Union"].includes(operator);
  return {
    operator,
    operands: operands.flatMap((each) => (isFlat && isA(each, operator) ? operandsOf(each) : [each])),
  };
}

export const isA = (tree: Tree | undefined, ...operators: readonly string[]): boolean =>
  typeof tree === "object" && operators.includes(tree.operator);

export const operandsOf = (tree: Tree | undefined): readonly Tree[] =>
  typeof tree === "object" ? tree.operands : [];

/** The tree and everything in it, from left to right. */
export function subtreesOf(tree: Tree, found: Tree[] = []): Tree[] {
  found.push(tree);
  for (const operand of operandsOf(tree)) subtreesOf(operand, found);
  return found;
}

/** Whether one of these operators is anywhere in the tree. */
export const contains = (tree: Tree, ...operators: readonly string[]): boolean =>
  isA(tree, ...operators) || operandsOf(tree).some((each) => contains(each, ...operators));

/** Each name once, from left to right. */
export const variablesOf = (...trees: readonly Tree[]): string[] => [
  ...new Set(trees.flatMap((tree) => subtreesOf(tree)).filter((each) => typeof each === "string")),
];

/** A copy in which each part is replaced, from the inside out. */
export function rewritten(tree: Tree, replace: (part: Tree) => Tree): Tree {
  if (typeof tree !== "object") return replace(tree);
  return replace(node(tree.operator, ...tree.operands.map((each) => rewritten(each, replace))));
}

/** A copy in which each variable is replaced. */
export const substitute = (tree: Tree, replace: (name: string) => Tree): Tree =>
  rewritten(tree, (part) => (typeof part === "string" ? replace(part) : part));
