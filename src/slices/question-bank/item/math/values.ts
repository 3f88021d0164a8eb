/**
 * Whether two expressions have the same value. Like WeBWorK and Numbas, this compares them at many points: that takes a
 * fixed time, and needs no simplifier that might not end. The points are always the same, and so is the result.
 */
import { contains, isA, operandsOf, subtreesOf, type Tree, variablesOf } from "#shared/math/tree.ts";
import type { MathVariable } from "../parts.ts";
import { type Complex, evaluate, magnitude, type Point } from "./evaluate.ts";

const pointCount = 96;
/** With fewer points at which both are real, they are compared as complex numbers. */
const pointsMin = 4;
/** A thousand times what floating point loses in one step. */
const noise = 1e-13;
/** A point only counts as agreement if rounding can't hide a larger share of the value than this. */
const uncertaintyMax = 1e-7;

export interface Domain {
  /** Any other variable is real. */
  readonly variables: readonly MathVariable[];
  /** A relative tolerance, for numbers that people round. */
  readonly within?: number;
}

/** `unsure` if we can't tell. A person decides then. */
export type Sameness = "same" | "different" | "unsure";

/** From 0 to 1, and always the same for a text and a number. FNV-1a, with the last step of MurmurHash3. */
function chance(text: string, number: number): number {
  let state = Math.imul(number + 1, 0x9e3779b1);
  for (let at = 0; at < text.length; at++) state = Math.imul(state ^ text.charCodeAt(at), 0x01000193);
  for (const factor of [0x85ebca6b, 0xc2b2ae35]) state = Math.imul(state ^ (state >>> 15), factor);
  return ((state >>> 0) + 0.5) / 2 ** 32;
}

/** The sizes at which something can happen: |x - 30| bends at 30, and e^(-1000t) is only visible near 1/1000. */
function scalesOf(tree: Tree): number[] {
  const isConstant = (each: Tree) =>
    typeof each === "number" || (isA(each, "Power") && operandsOf(each)[0] === 10);
  const sizes = subtreesOf(tree)
    .filter(isConstant)
    .map((each) => magnitude(evaluate(each, () => 1)));
  const unusual = [...new Set(sizes)].filter(
    (size) => size > 0 && size < Infinity && (size > 3 || size < 0.3),
  );
  return unusual
    .sort((a, b) => Math.abs(Math.log(b)) - Math.abs(Math.log(a)))
    .slice(0, 2)
    .flatMap((size) => [size, 1 / size, Math.sqrt(size)]);
}

function inDomain(drawn: number, share: number, { kind, min, max }: MathVariable): number {
  const least = kind === "positive" ? Math.max(0, min ?? 0) : min;
  const isWhole = kind === "whole";
  const size = isWhole ? Math.floor(Math.abs(drawn)) % 1_000 : Math.abs(drawn);
  const [from, to] = isWhole
    ? [Math.ceil(least ?? -Infinity), Math.floor(max ?? Infinity)]
    : [least ?? -Infinity, max ?? Infinity];
  if (from === -Infinity) return to === Infinity ? Math.sign(drawn) * size : to - size;
  if (from + size <= to && (to === Infinity || drawn < 0)) return from + size;
  return from + (isWhole ? Math.floor(share * (to - from + 1)) : share * (to - from));
}

/** Every second point has only positive values, if the domain has them. Without variables there is one point. */
export function pointsFor(trees: readonly Tree[], { variables }: Domain): Point[] {
  const scales = [...new Set([1, 3, 12, 0.1, ...trees.flatMap(scalesOf)])];
  const names = variablesOf(...trees);
  return Array.from({ length: names.length > 0 ? pointCount : 1 }, (_, at) => (name: string) => {
    const [share = 0, side = 0, pick = 0] = [0, 1, 2].map((use) => chance(name, 3 * at + use));
    const round = Math.floor(at / 2 / scales.length);
    // At first all variables have the same size, and later each has its own.
    const scale =
      scales[
        round < 2 || names.length === 1
          ? Math.floor(at / 2) % scales.length
          : Math.floor(pick * scales.length)
      ] ?? 1;
    const size = scale * (round % 2 === 0 ? 0.2 + 0.8 * share : 1 + share ** 2);
    const drawn = at % 2 === 1 && (names.length === 1 || side < 0.6) ? -size : size;
    const variable = variables.find((each) => each.name === name);
    return variable === undefined ? drawn : inDomain(drawn, share, variable);
  });
}

const distance = (a: Complex, b: Complex) =>
  a.re === b.re && a.im === b.im ? 0 : Math.hypot(a.re - b.re, a.im - b.im);

/** How far the value moves if every step is slightly off (Monte Carlo arithmetic, Parker 1997). Large where terms cancel. */
function uncertaintyOf(tree: Tree, point: Point, value: Complex): number {
  let step = 0;
  const shake = () => 1 + noise * (2 * chance("", step++) - 1);
  return Math.max(...[1, 2, 3].map(() => distance(value, evaluate(tree, point, shake)) || 0));
}

/** The exact value of arithmetic with whole numbers, so that 2^64 - 1 isn't 2^64. Null for anything else. */
function wholeValue(tree: Tree): bigint | null {
  if (typeof tree !== "object") return Number.isSafeInteger(tree) ? BigInt(tree) : null;
  const values = tree.operands.map(wholeValue).filter((each) => each !== null);
  if (values.length < tree.operands.length) return null;
  const [first = 0n, second = 0n] = values;
  if (isA(tree, "Add")) return values.reduce((a, b) => a + b);
  if (isA(tree, "Multiply")) return values.reduce((a, b) => a * b);
  if (isA(tree, "Digits")) return BigInt(values.join(""));
  if (isA(tree, "Negate")) return -first;
  if (isA(tree, "Factorial") && first >= 0n && first <= 170n)
    return Array.from({ length: Number(first) }, (_, at) => BigInt(at + 1)).reduce((a, b) => a * b, 1n);
  const isSmall = second > 0n && String(first).length * Number(second) <= 2_000;
  return isA(tree, "Power") && isSmall ? first ** second : null;
}

/** With a point at which they differ, if they do. */
export function compareValues(
  key: Tree,
  answer: Tree,
  domain: Domain,
): { readonly sameness: Sameness; readonly at?: Point } {
  const { within = 0 } = domain;
  const [wanted, given] = [wholeValue(key), wholeValue(answer)];
  if (wanted !== null && given !== null && within === 0)
    return { sameness: wanted === given ? "same" : "different" };
  const points = pointsFor([key, answer], domain);
  // A key with an absolute value is about negative numbers too: ln(x) isn't ln|x|.
  const isStrict = subtreesOf(key).some(
    (each) => isA(each, "Abs") || (isA(each, "Sqrt") && isA(operandsOf(each)[0], "Power")),
  );
  // An overflow isn't infinity.
  const isDefined = (value: Complex, tree: Tree) =>
    magnitude(value) === Infinity ? contains(tree, "PositiveInfinity") : magnitude(value) >= 0;
  let isEverDefined = false;
  // 2ln(x) is only half of ln(x²). With several variables, textbooks take them to be positive without saying so.
  let isNarrower = false;
  for (const mustBeReal of [true, false]) {
    let agreed = 0;
    for (const point of points.filter((_, at) => mustBeReal || at % 2 === 0)) {
      const [a, b] = [evaluate(key, point), evaluate(answer, point)];
      if (!isDefined(a, key) || !isDefined(b, answer)) continue;
      isEverDefined = true;
      isNarrower ||=
        a.isReal && !b.isReal && !contains(answer, "ImaginaryUnit") && variablesOf(key).length === 1;
      if (mustBeReal && !(a.isReal && (isStrict || b.isReal))) continue;
      const [apart, size] = [distance(a, b), Math.max(magnitude(a), magnitude(b))];
      if ((a.isOutOfRange || b.isOutOfRange) && (points.length > 1 || size < 1e-290)) continue;
      if (apart === Infinity) return { sameness: "different" };
      const isClose = apart <= Math.max(within, noise / 10) * size;
      const margin = isClose ? 0 : 2 * (uncertaintyOf(key, point, a) + uncertaintyOf(answer, point, b));
      if (!isClose && apart > margin) return { sameness: "different", at: point };
      if (isClose || margin <= uncertaintyMax * size) agreed++;
    }
    if (agreed >= Math.min(points.length, pointsMin)) return { sameness: isNarrower ? "unsure" : "same" };
  }
  // Some functions only take real numbers here, or whole ones up to 170.
  return {
    sameness:
      isEverDefined || contains(answer, "ImaginaryUnit", "Factorial", "Binomial") ? "unsure" : "different",
  };
}

/** `same` if all are, and `different` if any is. It stops at the first that is different. */
export function allSame<Each>(
  list: readonly Each[],
  compare: (each: Each, at: number) => Sameness,
): Sameness {
  let result: Sameness = "same";
  for (const [at, each] of list.entries()) {
    const sameness = compare(each, at);
    if (sameness === "different") return sameness;
    if (sameness === "unsure") result = sameness;
  }
  return result;
}

/** The best result of any of them. */
export function anySame<Each>(list: readonly Each[], compare: (each: Each) => Sameness): Sameness {
  const opposite = { same: "different", different: "same", unsure: "unsure" } as const;
  return opposite[allSame(list, (each) => opposite[compare(each)])];
}

/** Whether each has a partner in the other list. */
export function sameInAnyOrder<Each>(
  keys: readonly Each[],
  answers: readonly Each[],
  compare: (key: Each, answer: Each) => Sameness,
): Sameness {
  const checks = [
    () => allSame(keys, (key) => anySame(answers, (answer) => compare(key, answer))),
    () => allSame(answers, (answer) => anySame(keys, (key) => compare(key, answer))),
  ];
  return allSame(checks.slice(0, keys.length === 1 && answers.length === 1 ? 1 : 2), (check) => check());
}

/** Turns `same` into `unsure`, for a match that is too weak to earn points automatically, but too close to get a 0. */
export const atMostUnsure = (sameness: Sameness): Sameness => (sameness === "same" ? "unsure" : sameness);
