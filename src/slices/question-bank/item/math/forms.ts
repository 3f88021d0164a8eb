/** Whether an answer with the right value also has the form that a question asks for. The key is the example of that form. */
import {
  arrays,
  contains,
  enumerations,
  isA,
  node,
  operandsOf,
  realSets,
  relations,
  subtreesOf,
  type Tree,
  variablesOf,
} from "#shared/math/tree.ts";
import type { MathForm } from "../parts.ts";
import { membersOf } from "./equivalence.ts";
import { evaluate } from "./evaluate.ts";
import { compareValues, type Sameness } from "./values.ts";

type Form = Exclude<MathForm, "any">;

const hasVariable = (tree: Tree) => variablesOf(tree).length > 0;
const leavesOf = (tree: Tree) => subtreesOf(tree).filter((each) => operandsOf(each).length === 0);
const isEquivalent = (one: Tree, other: Tree) =>
  compareValues(one, other, { variables: [] }).sameness === "same";

/** Strips minus signs and divisions by a number from the outside of an expression. */
function bare(tree: Tree): Tree {
  const [first = 0, second = 0] = operandsOf(tree);
  return isA(tree, "Negate") || (isA(tree, "Divide") && !hasVariable(second)) ? bare(first) : tree;
}

interface Factor {
  readonly base: Tree;
  readonly times: number;
}

/**
 * The factors of an expression, except 1. A power multiplies `times` instead of repeating its base, because nested powers would
 * make the list endless.
 */
function factorsOf(whole: Tree, times = 1): Factor[] {
  const tree = bare(whole);
  if (isA(tree, "Multiply", "Divide")) return operandsOf(tree).flatMap((each) => factorsOf(each, times));
  const [base = 0, exponent = "x"] = isA(tree, "Power") ? operandsOf(tree) : [];
  const power = hasVariable(exponent) ? Number.NaN : evaluate(exponent, () => 0).re;
  if (Number.isInteger(power) && power >= 0) return power === 0 ? [] : factorsOf(base, times * power);
  return tree === 1 ? [] : [{ base: tree, times }];
}

const countOf = (factors: readonly Factor[]) => factors.reduce((sum, { times }) => sum + times, 0);

const operatorsOf = (tree: Tree): string[] =>
  typeof tree === "object" ? [tree.operator, ...tree.operands.flatMap(operatorsOf)] : [];

function termsOf(tree: Tree): Tree[] {
  const inner = bare(tree);
  return isA(inner, "Add") ? operandsOf(inner).flatMap(termsOf) : [tree];
}

const letterCount = (tree: Tree) => leavesOf(tree).filter(hasVariable).length;
/** Counts the logarithms and absolute values whose argument is itself an expression, as in ln(xy) and |x + 1|². */
const compoundArguments = (tree: Tree) =>
  subtreesOf(tree).filter(
    (each) => isA(each, "Ln", "Log", "Abs") && operandsOf(operandsOf(each)[0]).length > 0,
  ).length;

const checks: Readonly<Record<Form, (key: Tree, answer: Tree) => boolean>> = {
  factored(key, answer) {
    // Next to variables, 6 is as good as 2 · 3.
    const [wanted = [], given = []] = [key, answer].map((tree) =>
      factorsOf(tree).filter(({ base }) => hasVariable(base) || !hasVariable(key)),
    );
    const isWanted = ({ base }: Factor) =>
      wanted.some((each) => [base, node("Negate", base)].some((signed) => isEquivalent(each.base, signed)));
    return countOf(given) === countOf(wanted) && given.every(isWanted);
  },
  expanded: (key, answer) =>
    termsOf(answer).length <= termsOf(key).length &&
    compoundArguments(answer) <= compoundArguments(key) &&
    termsOf(answer).every(
      (term) => !factorsOf(term).some(({ base }) => isA(base, "Add") && hasVariable(base)),
    ),
  // 4/6 has as many parts as 2/3, but larger numbers.
  simplified(key, answer) {
    const [wanted = [], given = []] = [key, answer].map(leavesOf);
    const size = (leaves: readonly Tree[]) =>
      leaves.reduce<number>((sum, leaf) => sum + (typeof leaf === "number" ? Math.abs(leaf) : 0), 0);
    const allowed = new Set(["Add", "Negate", "Multiply", "Divide", ...operatorsOf(key)]);
    return (
      given.length <= wanted.length &&
      letterCount(answer) <= letterCount(key) &&
      size(given) <= size(wanted) &&
      operatorsOf(answer).every((each) => allowed.has(each))
    );
  },
};

/** The sides of an equation, or the members of a list. Of an equation such as y = …, only the right side counts. */
function expressionsOf(whole: Tree): readonly Tree[] {
  return membersOf(whole).flatMap(({ value }) =>
    isA(value, ...relations, ...arrays, ...enumerations, ...realSets, "Open")
      ? operandsOf(value).flatMap(expressionsOf)
      : [value],
  );
}

/** Whether each expression passes the check of that form. */
export function hasForm(form: MathForm, key: Tree, answer: Tree): boolean {
  if (form === "any") return true;
  const wanted = expressionsOf(key);
  return expressionsOf(answer).every((given) => {
    const partners = wanted.filter((each) => isEquivalent(each, given));
    return (
      typeof given === "string" ||
      (partners.length > 0 ? partners : wanted).some((each) => checks[form](each, given))
    );
  });
}

export const commonDivisor = (a: number, b: number): number => (b === 0 ? a : commonDivisor(b, a % b));

/**
 * Whether the answer may just be another notation for the key, as 1/x² is for x⁻². It must use variables no more often
 * than the key does, and leave no arithmetic undone.
 */
function mayBeAsSimple(key: Tree, answer: Tree): boolean {
  const isUndone = (each: Tree) => {
    const operands = operandsOf(each);
    if (operands.length === 0 || hasVariable(each) || isA(each, "Negate")) return false;
    const isFraction = isA(each, "Divide") && operands.every(Number.isInteger);
    return !isFraction || commonDivisor(Number(operands[0]), Number(operands[1])) > 1;
  };
  const undoneIn = (tree: Tree) =>
    expressionsOf(tree)
      .flatMap((each) => subtreesOf(each))
      .filter(isUndone);
  return (
    letterCount(node("Set", ...expressionsOf(answer))) <= letterCount(key) && undoneIn(answer).length === 0
  );
}

/** What only some teachers call simplified: 1/√2 and 6(x + 2). */
const disputed = [
  (tree: Tree) => isA(tree, "Divide") && contains(operandsOf(tree)[1] ?? 0, "Sqrt"),
  (tree: Tree) => isA(tree, "Multiply") && operandsOf(tree).some((each) => isA(each, "Add")),
];

/** Whether the answer has as many factors as the key, but with fractions in them, such as 2(x + 1/2) for 2x + 1. */
function isFactoredWithFractions(key: Tree, answer: Tree): boolean {
  const [wanted = [], given = []] = [key, answer].map((tree) =>
    expressionsOf(tree)
      .flatMap((each) => factorsOf(each))
      .filter(({ base }) => hasVariable(base)),
  );
  const isFraction = (tree: Tree) =>
    (isA(tree, "Divide") && !hasVariable(operandsOf(tree)[1] ?? 0)) ||
    (typeof tree === "number" && !Number.isInteger(tree));
  return (
    countOf(given) === countOf(wanted) &&
    [...wanted, ...given].some(({ base }) => subtreesOf(base).some(isFraction))
  );
}

/** Checks the form of an answer that is equivalent to the key. Returns `unsure` where teachers disagree. */
export function compareForms(form: Form, key: Tree, answer: Tree): Sameness {
  if (hasForm(form, key, answer)) {
    const isNew = (test: (tree: Tree) => boolean) =>
      subtreesOf(answer).some(test) && !subtreesOf(key).some(test);
    return form === "simplified" && disputed.some(isNew) ? "unsure" : "same";
  }
  const isClose =
    form === "simplified"
      ? mayBeAsSimple(key, answer)
      : form === "factored" && isFactoredWithFractions(key, answer);
  return isClose ? "unsure" : "different";
}
