/**
 * Whether two answers mean the same. Like WeBWorK and STACK's numerical tests, it compares values at many points: that takes
 * a fixed time, and needs no simplifier that might not end. The points are always the same, and so is the result.
 */
import { hash } from "node:crypto";
import { add, type Complex, constants, divide, evaluate, magnitude, negate } from "./evaluate.ts";
import { isA, leavesOf, node, type Tree } from "./read.ts";

const pointCount = 36;
/** With fewer points at which both are real, they are compared as complex numbers. */
const realPointsMin = 4;
/** All points must agree roughly, and most of them closely: near a root, an expanded polynomial loses digits. */
const tolerance = { rough: 1e-6, close: 1e-11 };
/** What floating point can lose in a sum, as a share of its terms. */
const roundingShare = 1e-14;

const flipped: Readonly<Record<string, string>> = { Greater: "Less", GreaterEqual: "LessEqual" };
export const relations = ["Equal", "NotEqual", "Less", "LessEqual", "Greater", "GreaterEqual"];
export const collections = ["Tuple", "List", "Interval", "Open", "Matrix"];

export const isVariable = (leaf: Tree): leaf is string => typeof leaf === "string" && !constants.has(leaf);

/** The first two thirds are positive. Sizes vary, so that sqrt(x - 9) and arcsin(x) both have points. The last reach past `largest`. */
function variableAt(point: number, largest: number): (name: string) => number {
  return (name) => {
    const [size = 0, sign = 0] = [0, 4].map((at) =>
      hash("sha256", `${point} ${name}`, "buffer").readUInt32BE(at),
    );
    const value = (0.2 + (0.8 * size) / 2 ** 32) * ([1, 3, 24][point % 3] ?? 1);
    if (point >= pointCount - 2) return (point % 2 === 0 ? -1 : 1) * (value + Math.min(largest, 1e4));
    return point >= (2 * pointCount) / 3 && sign % 2 === 0 ? -value : value;
  };
}

/** How large it would be if none of its terms canceled, even when expanded. */
function sizeOfTerms(tree: Tree): Tree {
  if (typeof tree !== "object") return node("Abs", tree);
  const { operator, operands } = tree;
  if (["Add", "Multiply"].includes(operator)) return node(operator, ...operands.map(sizeOfTerms));
  const [first = 0, second = 0] = operands;
  if (operator === "Negate") return sizeOfTerms(first);
  const isExpandable = ["Power", "Divide"].includes(operator) && Number.isInteger(second);
  return node("Abs", isExpandable ? node(operator, sizeOfTerms(first), second) : tree);
}

/**
 * Both values at each point that can tell. Where only one is real, that isn't held against the answer. With variables, values
 * count as equal if they only differ by the rounding of terms of this `size`.
 */
function valuesOf(one: Tree, other: Tree, size: Tree = 0): (readonly [Complex, Complex])[] {
  const leaves = [one, other].flatMap(leavesOf);
  const count = leaves.some(isVariable) ? pointCount : 1;
  const largest = Math.max(0, ...leaves.map((leaf) => (typeof leaf === "number" ? Math.abs(leaf) : 0)));
  const hasFactorial = /Factorial|Binomial/.test(JSON.stringify([one, other]));
  const pairs = Array.from({ length: count }, (_, point) => {
    const drawn = variableAt(point, largest);
    const variable = hasFactorial ? (name: string) => Math.ceil(drawn(name)) : drawn;
    const [a, b] = [evaluate(one, variable), evaluate(other, variable)];
    const rounding = count === 1 ? 0 : roundingShare * magnitude(evaluate(size, variable));
    const isRounding = rounding < Infinity && magnitude(add(a, negate(b))) < rounding;
    return [a, isRounding ? { ...a, isReal: b.isReal } : b] as const;
  });
  const isDefined = (pair: readonly Complex[]) =>
    pair.every((value) => (count === 1 ? !Number.isNaN(value.re) : magnitude(value) < Infinity));
  // A key with an absolute value is about negative numbers too: ln(x) isn't ln|x|.
  const isStrict = JSON.stringify(one).includes('"Abs"');
  const real = pairs.filter((pair) => isDefined(pair) && pair[0].isReal && (isStrict || pair[1].isReal));
  return real.length >= Math.min(count, realPointsMin)
    ? real
    : pairs.slice(0, Math.ceil((2 * count) / 3)).filter(isDefined);
}

function agree(pairs: readonly (readonly [Complex, Complex])[], within: number): boolean {
  const errors = pairs.map(([a, b]) =>
    a.re === b.re && a.im === b.im ? 0 : magnitude(add(a, negate(b))) / Math.max(magnitude(a), magnitude(b)),
  );
  const close = errors.filter((error) => error <= Math.max(within, tolerance.close));
  return (
    errors.every((error) => error <= Math.max(within, tolerance.rough)) && close.length > 0.75 * errors.length
  );
}

/** `a < x <= b` is two statements. Each has all its terms on one side, and "greater" is turned around. */
function statementsOf(tree: Tree): { readonly relation: string; readonly difference: Tree }[] {
  if (isA(tree, "And")) return tree.operands.flatMap(statementsOf);
  if (!isA(tree, ...relations)) return [];
  const { operator, operands } = tree;
  const side = (each: Tree | undefined, end: 0 | -1): Tree =>
    isA(each, ...relations) ? side(each.operands.at(end), end) : (each ?? 0);
  const own = operands.slice(1).map((right, at) => {
    const sides = [side(operands[at], -1), side(right, 0)];
    const [less = 0, more = 0] = operator in flipped ? sides.toReversed() : sides;
    return { relation: flipped[operator] ?? operator, difference: node("Add", less, node("Negate", more)) };
  });
  return [...operands.flatMap(statementsOf), ...own];
}

/** One is a constant multiple of the other, and for an inequality a positive one. */
function isSameStatement(...[key, answer]: ReturnType<typeof statementsOf>): boolean {
  if (key === undefined || answer?.relation !== key.relation) return false;
  const ratios = valuesOf(key.difference, answer.difference).map(([a, b]) => divide(a, b));
  const [first] = ratios;
  if (first === undefined || !(magnitude(first) > 0) || (key.relation.startsWith("Less") && first.re < 0))
    return false;
  return (
    ratios.length > 1 &&
    agree(
      ratios.map((ratio) => [first, ratio]),
      1e-9,
    )
  );
}

function matchInAnyOrder<Each>(
  keys: readonly Each[],
  answers: readonly Each[],
  isSame: (key: Each, answer: Each) => boolean,
): boolean {
  const left = [...answers];
  return (
    keys.length === answers.length &&
    keys.every((key) => {
      const at = left.findIndex((answer) => isSame(key, answer));
      return at >= 0 && left.splice(at, 1).length > 0;
    })
  );
}

/** The members of a set or list of answers. With ±, an answer is two. */
function membersOf(tree: Tree): readonly Tree[] {
  if (isA(tree, "Set", "Or")) return tree.operands.flatMap(membersOf);
  const withSign = (each: Tree, isMinus: boolean): Tree => {
    if (typeof each !== "object") return each;
    const operands = each.operands.map((operand) => withSign(operand, isMinus));
    if (each.operator !== "PlusMinus") return node(each.operator, ...operands);
    const last = operands.pop() ?? 0;
    return node("Add", ...operands, isMinus ? node("Negate", last) : last);
  };
  return JSON.stringify(tree).includes('"PlusMinus"')
    ? [withSign(tree, false), withSign(tree, true)]
    : [tree];
}

/** The value in "x = 3", for an answer that the other side gives without the name. */
export function withoutName(tree: Tree): Tree {
  if (!isA(tree, "Equal") || tree.operands.length !== 2) return tree;
  const [name = 0, value = 0] = tree.operands;
  return isVariable(name) && !leavesOf(value).includes(name) ? value : tree;
}

/** `within` is a relative tolerance for numbers that people round. Throws `UnknownOperator`. */
export function isEquivalent(key: Tree, answer: Tree, within = 0): boolean {
  const [keys, answers] = [membersOf(key), membersOf(answer)];
  if (keys.length !== answers.length) return false;
  return matchInAnyOrder(keys, answers, (one, other) => isSameMember(one, other, within));
}

function isSameMember(key: Tree, answer: Tree, within: number): boolean {
  const [wanted, given] = [statementsOf(key), statementsOf(answer)];
  if (wanted.length > 0 && given.length > 0) return matchInAnyOrder(wanted, given, isSameStatement);
  const [one, other] = [withoutName(key), withoutName(answer)];
  if ([one, other].some((each) => statementsOf(each).length > 0)) return false;
  if (isA(one, ...collections) || isA(other, ...collections))
    return (
      isA(one, ...collections) &&
      isA(other, one.operator) &&
      one.operands.length === other.operands.length &&
      one.operands.every((each, at) => isEquivalent(each, other.operands[at] ?? Number.NaN, within))
    );
  // Only the key's terms count, so that an answer can't widen its own tolerance.
  const pairs = valuesOf(one, other, sizeOfTerms(one));
  const isWhole =
    pairs.length === 1 && pairs.flat().every(({ re, im }) => Number.isSafeInteger(re) && im === 0);
  return isWhole && within === 0 ? pairs[0]?.[0].re === pairs[0]?.[1].re : agree(pairs, within);
}
