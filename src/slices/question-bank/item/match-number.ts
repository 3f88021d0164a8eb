/** Finds the accepted number that a student's number matches. */
import { type ExactNumber, significantDigits } from "#shared/text/typed-number.ts";
import { calculate, tidyNumber, type Values } from "./formula.ts";
import type { AcceptedNumber } from "./parts.ts";
import { absolute } from "./whole-numbers.ts";

/** The formulas that an accepted number needs, by field. */
export function formulasOf({ match, value, upTo }: AcceptedNumber): [field: string, formula: string][] {
  if (match === "any") return [];
  return Object.entries(match === "range" ? { value, upTo } : { value });
}

/** Rounds to significant figures. In binary, 2.675 is a little less than that, and would round down. */
export const withFigures = (number: number, figures: number): string =>
  (number * (1 + Number.EPSILON)).toPrecision(figures);

function accepts(accepted: AcceptedNumber, reading: ExactNumber, values: Values): boolean {
  const { match, value, upTo, tolerance } = accepted;
  if (match === "any") return true;
  const { value: key, exact } = calculate(value, values);
  const given = tidyNumber(Number(reading));
  if (match === "range") {
    const end = calculate(upTo, values).exact;
    const number = typeof reading === "bigint" ? reading : given;
    return (number >= exact && number <= end) || (number <= exact && number >= end);
  }
  const isWhole = (number: ExactNumber) => typeof number === "bigint" || Number.isSafeInteger(number);
  if (isWhole(exact) && isWhole(reading) && (match !== "digits" || !Number.isFinite(key))) {
    const difference = absolute(BigInt(reading) - BigInt(exact));
    if (match === "absolute") return difference <= tolerance;
    // Both would be Infinity as floating point.
    if (!Number.isFinite(key) || tolerance === 0) return difference === 0n;
  }
  if (match === "digits") {
    const digits = Math.min(Math.max(tolerance, 1), 15);
    return withFigures(given, digits) === withFigures(key, digits);
  }
  if (!Number.isFinite(key)) return false;
  const margin = match === "relative" ? (Math.abs(key) * tolerance) / 100 : tolerance;
  if (margin === 0) return given === key && hasDigitsOf(value, typeof reading === "number" ? given : reading);
  const noise = (Math.abs(key) + margin) * 4 * Number.EPSILON;
  return Math.abs(given - key) <= margin + noise;
}

/** A key that is written out counts to its last digit. A formula's result is only known as far as floating point goes. */
function hasDigitsOf(key: string, given: ExactNumber): boolean {
  const digits = significantDigits(key);
  // A key that a program has printed, such as 403.2079999999999, has the noise of floating point at its end.
  const isPrinted = key.includes(".") && /^(?=\d{16,17}$)\d+(?:0{6}|9{6})\d{1,2}$/.test(digits ?? "");
  return digits === null || isPrinted || digits === significantDigits(String(given));
}

/** The first that matches. If what was typed has two readings, the student gets the better one. */
export function matchNumber(
  numbers: readonly AcceptedNumber[],
  readings: readonly ExactNumber[],
  values: Values,
): AcceptedNumber | undefined {
  return readings
    .flatMap((given) => numbers.find((each) => accepts(each, given, values)) ?? [])
    .sort((one, other) => other.credit - one.credit)[0];
}
