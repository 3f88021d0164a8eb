/** Whether an answer with the right value also has the form that a question asks for. The key is the example of that form. */
import type { MathForm } from "../parts.ts";
import { isVariable, withoutName } from "./equivalence.ts";
import { isA, leavesOf, type Tree } from "./read.ts";

const hasVariable = (tree: Tree) => leavesOf(tree).some(isVariable);

/** Without a sign and a division by a number. */
function bare(tree: Tree): Tree {
  const [first = 0, second = 0] = typeof tree === "object" ? tree.operands : [];
  return isA(tree, "Negate") || (isA(tree, "Divide") && !hasVariable(second)) ? bare(first) : tree;
}

/** Each as often as its exponent says, and without 1. */
function factorsOf(whole: Tree): Tree[] {
  const tree = bare(whole);
  if (isA(tree, "Multiply", "Divide")) return tree.operands.flatMap(factorsOf);
  const [base = 0, exponent] = isA(tree, "Power") ? tree.operands : [];
  if (typeof exponent === "number" && Number.isInteger(exponent) && exponent > 0 && exponent < 100)
    return Array.from({ length: exponent }, () => factorsOf(base)).flat();
  return tree === 1 || tree === -1 ? [] : [tree];
}

function termsOf(tree: Tree): Tree[] {
  const inner = bare(tree);
  return isA(inner, "Add") ? inner.operands.flatMap(termsOf) : [tree];
}

const checks: Readonly<Record<MathForm, (key: Tree, answer: Tree) => boolean>> = {
  any: () => true,
  factored(key, answer) {
    const [wanted, given] = [key, answer].map((tree) =>
      Object.groupBy(factorsOf(tree), (each) => (hasVariable(each) ? "sums" : "numbers")),
    );
    return (
      given?.sums?.length === wanted?.sums?.length &&
      (wanted?.numbers === undefined || given?.numbers !== undefined)
    );
  },
  expanded: (key, answer) =>
    termsOf(answer).length <= termsOf(key).length &&
    termsOf(answer).every(
      (term) => !factorsOf(term).some((factor) => isA(factor, "Add") && hasVariable(factor)),
    ),
  // 4/6 has as many parts as 2/3, but larger numbers.
  simplified(key, answer) {
    const [wanted = [], given = []] = [key, answer].map(leavesOf);
    const size = (leaves: readonly Tree[]) =>
      leaves.reduce<number>((sum, leaf) => sum + (typeof leaf === "number" ? Math.abs(leaf) : 0), 0);
    return given.length <= wanted.length && size(given) <= size(wanted);
  },
};

/** Of an equation such as y = …, only the right side counts. */
export function hasForm(form: MathForm, key: Tree, answer: Tree): boolean {
  return checks[form](withoutName(key), withoutName(answer));
}
