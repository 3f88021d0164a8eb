/** The tolerance in Study, where nobody sets one. It comes from the digits of the key and of the answer. */
import type { Precision } from "#shared/quantities/numbers.ts";
import { close, type Verdict, wrong } from "./match-quantity.ts";

type Written = Precision & { readonly value: number };

/** 0.17 is right for 1/6. But 1.3 is too coarse for 1.25. */
const roundingShareMax = 0.021;
/** A key such as 9 mm or 0.5 may be rounded or exact. So 8.98 mm is right, but 0.51 isn't. */
const shortKeyShareMax = 0.005;
/** Rounding along the way, or another value for g, can move a measured result this far. */
const driftShareMax = 0.01;

/** Right if one is the other, rounded. A whole number without a unit is exact, because it may be a count. */
export function compareRounded(
  key: Written,
  answer: Written,
  { hasUnit }: { readonly hasUnit: boolean },
): Verdict {
  const apart = Math.abs(key.value - answer.value);
  const share = apart === 0 ? 0 : apart / Math.abs(key.value);
  const right = { credit: 1, feedback: "" };
  if (!hasUnit && Number.isInteger(key.value) && [0, 1].includes(key.step)) return wrong;
  if (share < 1e-12) return right;
  const isAnswerRounded = answer.figuresMax > (answer.step === 1 ? 2 : 1) && apart <= 0.501 * answer.step;
  // Rounding a probability or an efficiency to 100% can miss the point of the problem.
  if (isAnswerRounded && answer.value === (hasUnit ? 100 : 1) && key.value < answer.value) return close;
  const isKeyShort = !isAnswerRounded && (key.figuresMax === 1 || key.step === 1);
  if (isAnswerRounded || apart <= 0.501 * key.step)
    return share <= (isKeyShort ? shortKeyShareMax : roundingShareMax) ? right : close;
  const isCoarse = answer.figuresMax > 1 && apart <= 0.501 * answer.step;
  return hasUnit && (isCoarse || share <= driftShareMax) ? close : wrong;
}
