/** The one checker of quantities. It brings an answer into the key's unit, and leaves what is unclear to a person. */

import { type Precision, plainQuantity, precisionOf } from "#shared/quantities/numbers.ts";
import { type Quantity, quantityAsTex, readQuantity } from "#shared/quantities/read.ts";
import { readUnit, type Unit, unitsLike } from "#shared/quantities/units.ts";
import type { ExactNumber } from "#shared/text/typed-number.ts";
import { quantityFeedback } from "../feedback.ts";
import type { ItemUnit } from "../parts.ts";

/** Without a credit, a person grades it, or practice asks again. */
export interface Verdict {
  readonly credit: number | null;
  readonly feedback: string;
}

/** An answer in the key's unit. */
export interface Converted extends Precision {
  readonly value: ExactNumber;
  /** Whether converting has changed its digits, as from radians to degrees. */
  readonly hasOtherDigits: boolean;
}

export interface QuantityQuestion {
  readonly text: string;
  readonly units: readonly ItemUnit[];
  readonly onlyListedUnits?: boolean | undefined;
  /** True if a temperature is known to be a difference. */
  readonly isDifference?: boolean;
  readonly judge: (answer: Converted, typed: Quantity) => Verdict;
}

export const wrong: Verdict = { credit: 0, feedback: "" };
export const unclear = (feedback: string): Verdict => ({ credit: null, feedback });
export const isRight = ({ credit }: Verdict): boolean => (credit ?? 0) > 0;
export const missingUnit = quantityFeedback.missingUnit;
export const onlyNumber = unclear(quantityFeedback.onlyNumber);
export const close = unclear(quantityFeedback.close);
const unreadable = unclear(quantityFeedback.unreadable);
const unknownUnit = unclear(quantityFeedback.unknownUnit);
const ambiguous = unclear(quantityFeedback.ambiguous);
const askedUnit = quantityFeedback.askedUnit;
const wrongDimension = {
  credit: 0,
  feedback: quantityFeedback.wrongDimension,
};

const noUnit: Unit = { text: "", dimension: "", size: 1, zero: 0 };
const isNear = (one: number, other: number) => Math.abs(one / other - 1) < 1e-12;
const isSame = (one: Unit, other: Unit) =>
  one.dimension === other.dimension && one.zero === other.zero && isNear(one.size, other.size);

/** `typed` is null if it couldn't be read. The reading is in TeX. */
export function matchQuantity(
  question: QuantityQuestion,
  typed: Quantity | null,
): Verdict & { reading: string } {
  if (typed === null) return { ...unreadable, reading: "" };
  const [best = wrong] = typed.values
    .map((value) => verdictOn(question, typed, value))
    .sort((one, other) => (other.credit ?? Number.MIN_VALUE) - (one.credit ?? Number.MIN_VALUE));
  const other = typed.otherValue === null ? wrong : verdictOn(question, typed, typed.otherValue);
  const { credit, feedback } = (other.credit ?? 0) > Math.max(0, best.credit ?? 0) ? ambiguous : best;
  return { credit, feedback, reading: quantityAsTex(typed) };
}

function verdictOn(question: QuantityQuestion, typed: Quantity, value: ExactNumber): Verdict {
  const { units, onlyListedUnits, isDifference } = question;
  const { unit, unitName } = typed;
  const precision = precisionOf(typed.number, Number(value));
  function judged(scale: number, shift = 0): Verdict {
    const scaled = isNear(scale, 1) ? value : Number(value) * scale;
    const hasOtherDigits = shift !== 0 || !isNear(scale, 10 ** Math.round(Math.log10(scale)));
    const converted = shift === 0 ? scaled : Number((Number(scaled) + shift).toFixed(9));
    return question.judge(
      { ...precision, step: precision.step * scale, value: converted, hasOtherDigits },
      typed,
    );
  }

  const named = units.find(({ name }) => name === unitName);
  if (named !== undefined || unitName === "") return judged(1 / (named?.multiplier ?? 1));
  if (units.length === 0 && unit?.dimension !== "") return onlyNumber;
  if (unit === null) return unknownUnit;
  const known = units.flatMap(({ name, multiplier }) => {
    const read = readUnit(name);
    return read === null ? [] : { ...read, multiplier };
  });
  const same = known.find((each) => isSame(each, unit));
  if (same !== undefined) return judged(1 / same.multiplier);
  const target =
    units.length === 0
      ? { ...noUnit, multiplier: 1 }
      : known.find(({ dimension }) => dimension === unit.dimension);
  if (target === undefined)
    return known.length < units.length || mayFit(unitName, units) ? unknownUnit : wrongDimension;
  // The key 12 may be a number of percent.
  if (units.length === 0 && isRight(judged(1))) return onlyNumber;
  if (onlyListedUnits) return { credit: 0, feedback: askedUnit };
  const keySize = target.size * target.multiplier;
  const shift = isDifference ? 0 : (unit.zero - target.zero) / keySize;
  const verdict = judged(unit.size / keySize, shift);
  if (isRight(verdict)) return isGivenIn(question.text, Number(value), unit) ? unclear(askedUnit) : verdict;
  // As a difference, 20 °C is 20 K.
  return shift !== 0 && isRight(judged(unit.size / keySize)) ? unclear(askedUnit) : verdict;
}

/** Whether the student or the instructor may have meant a unit that fits: `nm` for `Nm`, `C` for `°C`, or `1/s` for `rad/s`. */
function mayFit(typed: string, [first, ...others]: readonly ItemUnit[]): boolean {
  const withoutAngle = (unit: Unit | null) => unit?.dimension.replace(/rad-?\d /, "");
  const listed = [readUnit(first?.name ?? ""), ...others.map(({ name }) => readUnit(name))].map(withoutAngle);
  const { text } = readUnit(typed) ?? noUnit;
  return (
    unitsLike(typed).some((each) => listed.includes(withoutAngle(each))) ||
    unitsLike(first?.name ?? "").some((each) => each.text === text)
  );
}

export const searchedLengthMax = 2_000;
const searchedMax = 12;

/** Whether the answer only repeats the question, as 5 km does for "Give 5 km in m". */
function isGivenIn(text: string, value: number, unit: Unit): boolean {
  const plain = plainQuantity(text.slice(0, searchedLengthMax).replaceAll(/[$*~]/g, " "));
  const found = plain.match(/-?\d[\d.,]{0,20}(?:(?:e|×10\^)-?\d{1,3})? ?[\p{L}°%][^\s.,;:?!=]{0,20}/gu) ?? [];
  return found.slice(0, searchedMax).some((each) => {
    const given = readQuantity(each);
    return given?.unit && isSame(given.unit, unit) && given.values.includes(value);
  });
}
