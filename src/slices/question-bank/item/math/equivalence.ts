/** Whether two whole answers mean the same: their solutions, in any order, with or without a name such as `x =`. */
import { shapeOf } from "#shared/math/shapes.ts";
import {
  contains,
  enumerations,
  isA,
  node,
  operandsOf,
  setOperators,
  type Tree,
  variablesOf,
} from "#shared/math/tree.ts";
import { compareArrays, rowsOf } from "./arrays.ts";
import { compareConditions, isCondition } from "./conditions.ts";
import { compareRelations } from "./relations.ts";
import {
  allSame,
  anySame,
  atMostUnsure,
  compareValues,
  type Domain,
  type Sameness,
  sameInAnyOrder,
} from "./values.ts";

/** One solution. `x = 3` has a name, and `3` and `x + y = 3` have none. */
interface Member {
  readonly name: string | null;
  readonly value: Tree;
}

function withSign(tree: Tree, isUpper: boolean): Tree {
  if (typeof tree !== "object") return tree;
  const operands = tree.operands.map((each) => withSign(each, isUpper));
  if (!isA(tree, "PlusMinus", "MinusPlus")) return node(tree.operator, ...operands);
  return isA(tree, "PlusMinus") === isUpper ? (operands[0] ?? 0) : node("Negate", ...operands);
}

/** Expands an answer with ± into two answers, one for each sign. */
function withBothSigns(tree: Tree): Tree {
  if (typeof tree !== "object" || !contains(tree, "PlusMinus", "MinusPlus")) return tree;
  if (isA(tree, ...enumerations, ...setOperators))
    return node(tree.operator, ...tree.operands.map(withBothSigns));
  return node(isA(tree, "NotEqual") ? "And" : "Or", withSign(tree, true), withSign(tree, false));
}

/** The solutions in an answer. A name holds until the next one: `x = 2 or 3`. */
export function membersOf(whole: Tree, name: string | null = null): Member[] {
  const tree = withBothSigns(whole);
  const [first = 0, ...rest] = operandsOf(tree);
  if (isA(tree, ...enumerations)) {
    const members: Member[] = [];
    for (const each of operandsOf(tree))
      members.push(...membersOf(each, isA(each, "Equal") ? null : (members.at(-1)?.name ?? name)));
    return members;
  }
  if (!isA(tree, "Equal", "Element")) return [{ name, value: tree }];
  const value = rest.length === 1 ? (rest[0] ?? 0) : node("Equal", ...rest);
  // The L in L = {2, 3} names the set, and not its members.
  if (typeof first === "string" && !variablesOf(value).includes(first))
    return membersOf(value, isA(tree, "Equal") && isA(value, "Set") ? null : first);
  if (typeof value === "string" && variablesOf(first).length === 0) return membersOf(first, value);
  const names = isA(first, "Tuple") && isA(value, "Tuple") ? operandsOf(first) : [];
  if (
    names.length > 0 &&
    names.length === operandsOf(value).length &&
    names.every((each) => typeof each === "string")
  )
    return operandsOf(value).map((each, at) => ({ name: String(names[at]), value: each }));
  return [{ name, value: tree }];
}

/** Half of a decimal number's last digit, as a share of the number. 0 for anything else. */
function roundingOf(tree: Tree): number {
  const number = isA(tree, "Negate", "Percent") ? operandsOf(tree)[0] : tree;
  const decimals = typeof number === "number" ? String(number).split(".")[1] : undefined;
  return decimals === undefined ? 0 : 0.501 / 10 ** decimals.length / Number(number);
}

function compareUnnamed(key: Tree, answer: Tree, domain: Domain): Sameness {
  if (isA(answer, "Equal")) {
    // A calculation, such as 2/6 = 1/3 ≈ 0.33. If only its start or end is the key, it may be two guesses.
    const step = (each: Tree, at = 0) =>
      compareUnnamed(key, each, at > 0 ? { ...domain, within: roundingOf(each) } : domain);
    return allSame(operandsOf(answer), step) === "same"
      ? "same"
      : atMostUnsure(anySame([0, -1], (at) => step(operandsOf(answer).at(at) ?? 0)));
  }
  const shapes = [key, answer].map(shapeOf);
  if (shapes.includes("other")) return "different";
  return shapes.includes("array")
    ? compareArrays(key, answer, domain)
    : compareValues(key, answer, domain).sameness;
}

/** `1 = 1` is neither a calculation nor a solution, although each of its sides may be the key. */
function compareResults(key: Member, { name, value }: Member, domain: Domain): Sameness {
  const sides = new Set(operandsOf(value).map((side) => JSON.stringify(side)));
  const saysNothing = name === null && isA(value, "Equal") && sides.size === 1;
  return saysNothing ? "different" : compareUnnamed(key.value, value, domain);
}

/** Null unless it has two sides that are numbers. */
function equationOf({ name, value }: Member): Tree | null {
  const equation = name === null ? value : node("Equal", name, value);
  return isA(equation, "Equal") && operandsOf(equation).map(shapeOf).join() === "number,number"
    ? equation
    : null;
}

/** `x_1` and `x(t)` are still `x`. */
const stemOf = (name: string) => name.replace(/_[\d./]{1,9}$|\(\D.{0,9}\)$/, "");

function compareMembers(key: Member, answer: Member, domain: Domain): Sameness {
  const [wanted, given] = [equationOf(key), equationOf(answer)];
  const asEquations = () =>
    wanted === null || given === null ? "different" : compareRelations(wanted, given, domain);
  if (
    isA(key.value, "Equal") ||
    (wanted !== null && answer.name === null && given !== null && variablesOf(given).length > 0)
  )
    return asEquations();
  const sameness = compareResults(key, answer, domain);
  if (key.name === null || answer.name === null || key.name === answer.name) return sameness;
  if (sameness === "different") return asEquations();
  const names = [key.name, answer.name];
  if (stemOf(key.name) === answer.name || key.name === stemOf(answer.name)) return sameness;
  // The line y = 2 isn't the line x = 2, but an energy can be called E or W.
  if (names.every((name) => /^[xyz]$/.test(name))) return "different";
  const areAlike = [/^(?:y|[fy]\(\p{L}\))$/u, /^(?:[fy]'(?:\(\p{L}\))?|d[fy]\/d[xt])$/u];
  return areAlike.some((pattern) => names.every((name) => pattern.test(name))) ? sameness : "unsure";
}

const namesOf = (members: readonly Member[]) => [...new Set(members.flatMap(({ name }) => name ?? []))];

/** `x = 1, y = 2`. Without names, the values must be in the key's order. */
function compareSystems(keys: readonly Member[], answers: readonly Member[], domain: Domain): Sameness {
  const compare = (key: Member, answer: Member) => compareResults(key, answer, domain);
  const names = namesOf(keys);
  const given = answers.flatMap(({ name, value }) =>
    shapeOf(value) === "array" && name === null
      ? rowsOf(value)
          .flat()
          .map((each) => ({ name, value: each }))
      : { name, value },
  );
  // Several results without a sign between them look like one calculation.
  if (given.some(({ value }) => isA(value, "Equal")) && given.length < keys.length) return "unsure";
  if (given.length !== keys.length) return "different";
  const inOrder = () =>
    allSame(keys, (key, at) => {
      const answer = given[at] ?? key;
      return (answer.name ?? key.name) === key.name ? compare(key, answer) : "different";
    });
  const byName = () =>
    sameInAnyOrder(keys, given, (key, answer) =>
      key.name === answer.name ? compare(key, answer) : "different",
    );
  // If a name has several values, it matters which belong together.
  const sameness = anySame(
    [inOrder, () => (names.length < keys.length ? atMostUnsure(byName()) : byName())],
    (check) => check(),
  );
  if (sameness !== "different") return sameness;
  // x1 and x2 can be two solutions in any order, or the amounts of two goods.
  const areNumbered = new Set(names.map(stemOf)).size === 1;
  const hasOtherNames = namesOf(given).some((name) => !names.includes(name));
  const isOrderClear = namesOf(given).length > 0 || "xyz".startsWith(names.join(""));
  const inAnyOrder = sameInAnyOrder(keys, given, compare);
  if (areNumbered && namesOf(given).join() === stemOf(names[0] ?? "")) return inAnyOrder;
  return areNumbered || hasOtherNames || !isOrderClear ? atMostUnsure(inAnyOrder) : "different";
}

/** Compares an answer with the key. Both trees must come from `readMath`. */
export function compareAnswers(key: Tree, answer: Tree, domain: Domain): Sameness {
  if (isCondition(key) || isCondition(answer))
    return compareConditions(withBothSigns(key), withBothSigns(answer), domain);
  const [keys, answers] = [membersOf(key), membersOf(answer)];
  if (namesOf(keys).length > 1) {
    const sameness = compareSystems(keys, answers, domain);
    // A set of numbers has no order.
    return isA(answer, "Set") && namesOf(answers).length === 0 && answers.length > 1
      ? atMostUnsure(sameness)
      : sameness;
  }
  const [only, ...others] = keys;
  const areNumbers = (members: readonly Member[]) =>
    members.length > 1 && members.every(({ value }) => shapeOf(value) === "number");
  if (only !== undefined && others.length === 0 && shapeOf(only.value) === "array" && areNumbers(answers)) {
    // A point, given as its coordinates.
    const sorted = answers.toSorted((a, b) => (a.name ?? "").localeCompare(b.name ?? "", "en"));
    const asPoint = (members: readonly Member[]) =>
      compareArrays(only.value, node("Vector", ...members.map(({ value }) => value)), domain);
    return /^xyz?$/.test(namesOf(sorted).join("")) ? asPoint(sorted) : atMostUnsure(asPoint(answers));
  }
  // The rows of a matrix, without brackets around them.
  if (isA(only?.value, "Matrix") && answers.length > keys.length) return "unsure";
  // Points as x = 1, y = 2 or x = 3, y = 4, or as (±1, ±1), and a circle as y = ±√(4 - x²).
  const isCompound = keys.length > 0 && keys.every(({ value }) => shapeOf(value) !== "number");
  if (
    isCompound &&
    keys.length !== answers.length &&
    (namesOf(answers).length > 1 || contains(answer, "PlusMinus"))
  )
    return "unsure";
  // Solutions in brackets look like a point or an interval.
  if (areNumbers(keys) && answers.length === 1 && isA(answers[0]?.value, "Tuple", "List"))
    return atMostUnsure(compareAnswers(key, node("Set", ...operandsOf(answers[0]?.value)), domain));
  const compare = (one: Member, other: Member) => compareMembers(one, other, domain);
  const sameness = sameInAnyOrder(keys, answers, compare);
  if (sameness !== "same" || (keys.length === 1 && answers.length === 1) || isA(key, "Set")) return sameness;
  // Whether a double root must be listed twice depends on the question.
  const countIn = (members: readonly Member[], one: Member) =>
    members.filter((each) => compare(one, each) === "same").length;
  return keys.every((each) => countIn(keys, each) === countIn(answers, each)) ? "same" : "unsure";
}
