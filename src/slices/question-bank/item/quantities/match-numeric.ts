/** Grades a numeric question or a number gap, with the instructor's tolerance. It's cheap enough for the main thread. */

import { plainQuantity } from "#shared/quantities/numbers.ts";
import { type Quantity, readQuantity } from "#shared/quantities/read.ts";
import { quantityFeedback } from "../feedback.ts";
import { calculate } from "../formula.ts";
import { matchNumber } from "../match-number.ts";
import { commonDivisor } from "../math/forms.ts";
import type { AcceptedNumber } from "../parts.ts";
import type { Variant } from "../variant.ts";
import {
  type Converted,
  close,
  isRight,
  matchQuantity,
  missingUnit,
  searchedLengthMax,
  unclear,
  type Verdict,
  wrong,
} from "./match-quantity.ts";

type Numeric = Pick<
  Variant,
  "text" | "numbers" | "values" | "units" | "unitPenalty" | "onlyListedUnits" | "significantFigures"
>;

const wrongFigures = quantityFeedback.wrongFigures;

/** Undefined for a blank answer. */
export function matchNumeric(question: Numeric, typed: string, language: string | undefined) {
  if (typed.trim() === "") return undefined;
  const quantity = readQuantity(typed, { language, units: question.units.map(({ name }) => name) });
  return matchQuantity({ ...question, judge: (answer, read) => judge(question, answer, read) }, quantity);
}

function judge(question: Numeric, answer: Converted, { number, unitName }: Quantity): Verdict {
  const { units, unitPenalty, values, significantFigures: figures = 0 } = question;
  // An answer that is rounded to the required figures counts, even outside the tolerance.
  const numbers = question.numbers.flatMap((each): AcceptedNumber[] =>
    figures > 0 && !["range", "any"].includes(each.match)
      ? [each, { ...each, match: "digits", tolerance: figures }]
      : [each],
  );
  const match = matchNumber(numbers, [answer.value], values) ?? wrong;
  if (!isRight(match) && mayBeRounded(question, answer)) return close;
  if (isRight(match) && repeatsTask(question, number)) return unclear(quantityFeedback.notCalculated);
  const lacksFigures = figures > 0 && (figures < answer.figuresMin || figures > answer.figuresMax);
  if (isRight(match) && lacksFigures && answer.value !== 0) return { credit: 0, feedback: wrongFigures };
  if (unitName !== "" || units.length === 0 || unitPenalty === 0) return match;
  return {
    credit: (match.credit ?? 0) * (isRight(match) ? 1 - unitPenalty : 1),
    feedback: `${match.feedback}\n\n${missingUnit}`.trim(),
  };
}

const tight = (text: string) =>
  plainQuantity(text.replaceAll(/\\[dt]?frac\{(\d+)\}\{(\d+)\}/g, "$1/$2"))
    .replaceAll(/ ?(?:÷|\\div|\/) ?/g, "/")
    .replaceAll(" × ", "×");

/**
 * Whether a fraction or a power is only the question's own calculation: it's written there, or it divides two of its numbers
 * and can be reduced. The key may be written that way too, as for "Which is larger, 2/3 or 3/5?".
 */
function repeatsTask({ text, numbers }: Numeric, number: string): boolean {
  const typed = tight(number).replace(/^[+-]/, "");
  if (!/[/^e]/i.test(typed) || numbers.some(({ value }) => tight(value) === tight(number))) return false;
  const asked = tight(text.slice(0, searchedLengthMax));
  const has = (part: string) => new RegExp(String.raw`(?<![\d.])${RegExp.escape(part)}(?!\.?\d)`).test(asked);
  const [above = "", below = "1"] = typed.split("/");
  const parts = [Number(above), Number(below)] as const;
  return (
    has(typed) ||
    (has(above) && has(below) && parts.every(Number.isSafeInteger) && commonDivisor(...parts) > 1)
  );
}

/** No decimal in radians is exactly 30°, and the instructor chose the tolerance with degrees in mind. */
function mayBeRounded(
  { numbers, values }: Numeric,
  { hasOtherDigits, figuresMax, value, step }: Converted,
): boolean {
  const isNear = (key: string) => Math.abs(calculate(key, values).value - Number(value)) <= step / 2;
  return hasOtherDigits && figuresMax > 1 && numbers.some((each) => each.credit > 0 && isNear(each.value));
}
