/** Exact arithmetic with whole numbers. Floating point can't tell 2^64 from 2^64 - 1. */
import type jsep from "jsep";
import { wholeDigitsMax, wholeNumberIn } from "#shared/text/typed-number.ts";

/** Returns null if the result isn't whole, or would be too long. */
type Calculation = (...numbers: bigint[]) => bigint | null;

const limit = 10n ** BigInt(wholeDigitsMax);

export const absolute = (number: bigint): bigint => (number < 0n ? -number : number);

const power: Calculation = (base, exponent = -1n) =>
  exponent >= 0n &&
  Number(exponent) * (absolute(base).toString(2).length - 1) <= 4 * wholeDigitsMax &&
  exponent < 10_000n
    ? base ** exponent
    : null;
const remainder: Calculation = (a, b = 0n) => (b === 0n ? null : a % b);
const factorial = (n: bigint): bigint => (n === 0n ? 1n : n * factorial(n - 1n));
const unchanged: Calculation = (number, ...more) => (more.length === 0 ? number : null);

const calculations = new Map<string, Calculation>(
  Object.entries({
    "+": (a, b) => a + b,
    "-": (a, b) => a - b,
    "*": (a, b) => a * b,
    "/": (a, b) => (remainder(a, b) === 0n ? a / b : null),
    "%": remainder,
    "^": power,
    pow: power,
    fmod: remainder,
    abs: absolute,
    fact: (n) => (n >= 0n && n <= 300n ? factorial(n) : null),
    min: (...numbers) => numbers.reduce((a, b) => (a < b ? a : b)),
    max: (...numbers) => numbers.reduce((a, b) => (a > b ? a : b)),
    group: unchanged,
    round: unchanged,
    floor: unchanged,
    ceil: unchanged,
  } satisfies Record<string, Calculation>),
);

/** The result of a formula in which every step is a whole number. Otherwise null. */
export function wholeResult(
  expression: jsep.Expression,
  values: ReadonlyMap<string, number | bigint>,
): bigint | null {
  const node = expression as jsep.CoreExpression;
  function apply(name: string, operands: readonly jsep.Expression[]): bigint | null {
    const numbers = operands.map((operand) => wholeResult(operand, values));
    if (numbers.length === 0 || !numbers.every((number) => number !== null)) return null;
    const result = calculations.get(name)?.(...numbers) ?? null;
    return result !== null && absolute(result) < limit ? result : null;
  }
  switch (node.type) {
    case "Literal":
      return /^\d{1,15}$/.test(node.raw) ? BigInt(node.raw) : wholeNumberIn(node.raw);
    case "Identifier": {
      const value = values.get(node.name) ?? Number.NaN;
      return typeof value === "bigint" || Number.isSafeInteger(value) ? BigInt(value) : null;
    }
    case "UnaryExpression":
      return "+-".includes(node.operator)
        ? apply(node.operator, [{ type: "Literal", raw: "0" }, node.argument])
        : null;
    case "BinaryExpression": {
      const left = node.left as jsep.CoreExpression;
      return node.operator === "^" && left.type === "UnaryExpression"
        ? wholeResult({ ...left, argument: { ...node, left: left.argument } }, values)
        : apply(node.operator, [left, node.right]);
    }
    case "CallExpression":
      return apply(String(node.callee.name), node.arguments);
    default:
      return null;
  }
}

/** A number as people write it: all digits of 2^64, but 6.02e+23. */
export function numberText(number: number | bigint): string {
  const digits = String(number);
  const isRound = /^-?\d{1,15}0*$/.test(digits) && Number.isFinite(Number(number));
  return isRound ? String(Number(number)) : digits;
}
