/** Compares a student's final answer with the instructor's key. */
import { foldText } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { matchMath } from "#slices/question-bank/api.ts";
import { isInWords } from "./attempts.ts";

const isSameResult = (key: string, typed: string) =>
  matchMath({ text: "", answers: [{ text: key, credit: 1, feedback: "" }] }, typed).credit === 1;
const plain = (typed: string) => foldText(typed).replaceAll(/\s|\.$/g, "");
const withCarets = (text: string) => text.replaceAll("²", "^2").replaceAll("³", "^3");
const quantity = /^([-−]?[\d.,/]+)(?: +([\p{L}°€$][\p{L}\d/^]{0,11}))?$/u;

/**
 * The key's unit can be left out. If only the answer has a unit, we can't tell whether it's right. That throws a refusal,
 * so that it doesn't count as a mistake.
 */
export function isRightAnswer(key: string, typed: string): boolean {
  if (plain(key) === plain(typed)) return true;
  const [, number, unit] = quantity.exec(withCarets(key)) ?? [];
  const answer = withCarets(typed);
  if (number !== undefined && unit !== undefined)
    return isSameResult(number, answer.endsWith(unit) ? answer.slice(0, -unit.length) : typed);
  if (!isInWords(key) && isSameResult(key, typed)) return true;
  if (number !== undefined && quantity.exec(answer)?.[2] !== undefined)
    throw new Refusal("invalid_input", "Enter only the number, without a unit.");
  return false;
}
