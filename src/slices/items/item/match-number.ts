/** Finds the accepted number that a student's number matches. */
import { calculate, tidyNumber, type Values } from "./formula.ts";
import type { AcceptedNumber } from "./parts.ts";

/** The formulas that an accepted number needs, by field. */
export function formulasOf({ match, value, upTo }: AcceptedNumber): [field: string, formula: string][] {
  if (match === "any") return [];
  return Object.entries(match === "range" ? { value, upTo } : { value });
}

function accepts({ match, value, upTo, tolerance }: AcceptedNumber, given: number, values: Values): boolean {
  if (match === "any") return true;
  const key = calculate(value, values).value;
  if (match === "range") {
    const end = calculate(upTo, values).value;
    return given >= Math.min(key, end) && given <= Math.max(key, end);
  }
  if (match === "digits") {
    const digits = Math.min(Math.max(tolerance, 1), 15);
    // In binary, 2.675 is a little less than that, and would round down.
    const rounded = (number: number) => (number * (1 + Number.EPSILON)).toPrecision(digits);
    return rounded(given) === rounded(key);
  }
  const margin = match === "relative" ? (Math.abs(key) * tolerance) / 100 : tolerance;
  const noise = margin === 0 ? 0 : (Math.abs(key) + margin) * 4 * Number.EPSILON;
  return Math.abs(given - key) <= margin + noise;
}

/** The first that matches. If what was typed has two readings, the student gets the better one. */
export function matchNumber(
  numbers: readonly AcceptedNumber[],
  readings: readonly number[],
  values: Values,
): AcceptedNumber | undefined {
  return readings
    .flatMap((given) => numbers.find((each) => accepts(each, tidyNumber(given), values)) ?? [])
    .sort((one, other) => other.credit - one.credit)[0];
}
