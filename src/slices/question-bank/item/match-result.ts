/** Checks a student's final answer on the Study page against the answer key, which is one line of words, a quantity or mathematics. */
import { foldText } from "#base/folding.ts";
import { translatable } from "#shared/languages.ts";
import { readMath } from "#shared/math/read.ts";
import { type Tree, variablesOf } from "#shared/math/tree.ts";
import { plainQuantity, precisionOf } from "#shared/quantities/numbers.ts";
import { type Quantity, readQuantity } from "#shared/quantities/read.ts";
import { type ResultKey, readResultKey } from "#shared/quantities/result-key.ts";
import { readUnit } from "#shared/quantities/units.ts";
import { expressionIn } from "./math/constant.ts";
import { evaluate } from "./math/evaluate.ts";
import { namesIn } from "./math/key.ts";
import { type MathMatch, matchMath } from "./math/match-math.ts";
import {
  type Converted,
  isRight,
  matchQuantity,
  missingUnit,
  onlyNumber,
  unclear,
  type Verdict,
  wrong,
} from "./quantities/match-quantity.ts";
import { compareRounded } from "./quantities/rounding.ts";

interface Problem {
  readonly key: string;
  /** What the problem asks. */
  readonly text: string;
}
type Attempt = Problem & { readonly typed: string; readonly language: string | undefined };
type Result = Pick<MathMatch, "credit" | "feedback" | "reading">;
type KeyOf<Kind> = Omit<Extract<ResultKey, { kind: Kind }>, "kind">;

const right = { credit: 1, feedback: "" };
const unchecked = unclear(translatable("We can't check this answer. Compare it with the solution yourself."));
const asQuestion = ({ key, text }: Problem) => ({ text, answers: [{ ...right, text: key }] });
const asMath = (attempt: Attempt) => matchMath(asQuestion(attempt), attempt.typed, attempt);
const loneLetter = /(?<![\p{L}/'’]|\d[ $~]{0,2}|\b[ie]n )(?!A \p{L})[a-zA-Z](?!\p{L})/gu;
const tight = (text: string) => text.replaceAll(/\s|\.$/g, "");

/** A credit of null means that the student is asked again, with `feedback`. */
export function matchResult(problem: Problem, typed: string, language?: string): Result {
  const key = readResultKey(problem.key);
  const attempt = { ...problem, typed, language };
  if (key.kind === "math") return matchExpression(key, attempt);
  if (key.kind === "quantity") return matchMeasured(key, attempt);
  if (key.kind === "words") return { ...matchWords(attempt), reading: "" };
  return { ...(tight(problem.key) === tight(typed) ? right : unchecked), reading: "" };
}

/** What the student's field needs in order to read an answer as `matchResult` does. It doesn't reveal the key's value or unit. */
export function resultField(problem: Problem) {
  const { kind } = readResultKey(problem.key);
  return {
    isKeyInWords: problem.key !== "" && (kind === "words" || kind === "unreadable"),
    isKeyQuantity: kind === "quantity",
    variables: kind === "math" ? namesIn(asQuestion(problem)) : [],
  };
}

/** Compares words as text, because as mathematics "no" (n·o) would equal "on". A key like `mgh` may be a product, so that is tried next. */
function matchWords(attempt: Attempt): Verdict {
  const [key, typed] = [foldText(attempt.key), foldText(attempt.typed)];
  // Case matters in symbols (Co and CO, mgh and Mgh), but not in ordinary words, because a phone turns "no" into "No".
  const mayBeSymbols =
    /^[A-Z][a-zA-Z]$|^[^aeiouy]{2,4}$/.test(attempt.key) && attempt.typed !== attempt.key.toLowerCase();
  if (tight(key) === tight(typed))
    return mayBeSymbols && tight(attempt.key) !== tight(attempt.typed) ? unchecked : right;
  if (asMath(attempt).credit === 1) return /[*·⋅×]/.test(typed) ? right : unchecked;
  return key.includes(" ") || typed.split(/\P{L}/u).includes(key) ? unchecked : wrong;
}

/** Whether the unit could be variables instead: each of its letters appears alone in the problem's text, and not after a number. */
function isVariableIn(text: string, unitName: string): boolean {
  const letters = unitName.match(/[a-z]/gi) ?? [];
  const alone = new Set(plainQuantity(text).match(loneLetter));
  return letters.length > 0 && letters.every((letter) => alone.has(letter));
}

function matchMeasured({ quantity: key, isUnitFixed }: KeyOf<"quantity">, attempt: Attempt): Result {
  const { text, typed, language } = attempt;
  const mayBeVariable = isVariableIn(text, key.unitName);
  function judge(answer: Converted, { unitName, label }: Quantity): Verdict {
    if (label !== key.label && [label, key.label].every((each) => /^[xyz]$/.test(each))) return unchecked;
    const compare = (value: number, scale = 1) =>
      compareRounded(
        { ...precisionOf(key.number, value), value },
        { ...answer, value: Number(answer.value) * scale, step: answer.step * scale },
        { hasUnit: true },
      );
    const wanted = Number(key.values[0]);
    const verdict = compare(wanted);
    // We don't know the language in which the key 1,250 was written.
    if (!isRight(verdict) && key.otherValue !== null && isRight(compare(key.otherValue))) return unchecked;
    if (unitName !== "") return verdict;
    if (key.unit?.dimension === "" && !isUnitFixed)
      return isRight(verdict) ? verdict : compare(wanted, 1 / key.unit.size);
    // The student gave no unit. A number that doesn't match could be right in another unit, so ask again instead of marking it wrong.
    return { credit: isRight(verdict) && !mayBeVariable ? 1 : null, feedback: missingUnit };
  }
  const units = [{ name: key.unitName, multiplier: 1 }];
  const isDifference = /^(?:[Δ∆]|delta)/i.test(key.label);
  const question = { text, units, onlyListedUnits: isUnitFixed, isDifference, judge };
  const result = matchQuantity(question, readQuantity(typed, { language }));
  const product = mayBeVariable && result.credit === null ? asMath(attempt) : result;
  return product.credit === 1 ? product : result;
}

/** The value of an expression without variables, with its digits if it's written as one number. */
function writtenValue(tree: Tree | null, quantity: Quantity | null) {
  const expression = tree === null ? null : expressionIn(tree);
  if (expression === null || variablesOf(expression).length > 0) return null;
  const { re: value, isReal, isOutOfRange } = evaluate(expression, () => 0);
  if (!isReal || isOutOfRange) return null;
  const isPlain = quantity !== null && ["", "%"].includes(quantity.unitName);
  return { value, ...precisionOf(isPlain ? quantity.number : "", value) };
}

function matchExpression({ tree, quantity: key }: KeyOf<"math">, attempt: Attempt): Result {
  const { typed, text, language } = attempt;
  const exact = asMath(attempt);
  if (exact.credit === 1) return exact;
  const quantity = readQuantity(typed, { language });
  if (key?.label && quantity?.label && key.label !== quantity.label) return exact;
  const wanted = writtenValue(tree, key);
  if (wanted !== null) {
    const read = readMath(typed, { variables: namesIn(asQuestion(attempt)), language });
    const given = writtenValue(read.tree, quantity);
    const verdict = given === null ? wrong : compareRounded(wanted, given, { hasUnit: false });
    if (verdict.credit !== 0) return { ...exact, ...verdict };
    if (given !== null && given.value === key?.otherValue) return { ...exact, ...unchecked };
    const isPercentage = quantity?.unitName === "%" && Math.abs(wanted.value) <= 1;
    return quantity?.unit && !isPercentage ? { ...exact, ...onlyNumber } : exact;
  }
  if (key?.unit && quantity !== null && !isVariableIn(text, key.unitName)) {
    const measured = matchMeasured({ quantity: key, isUnitFixed: false }, attempt);
    if (quantity.unit !== null) return measured;
    // The key "2m" could mean 2 meters or 2 times m. The answer "2" is only right for the first, so we can't check it.
    if (isRight(measured)) return { ...exact, ...unchecked };
  }
  // In `2 sqrt(3) m` and `5 GE`, what we read as variables is probably a unit.
  const last = /(?:[\d)}π]|pi) (\S{1,20})$/.exec(attempt.key)?.[1] ?? "";
  const hasUnit = (readUnit(last) !== null || /^[A-Z]{2,3}$/.test(last)) && !isVariableIn(text, last);
  if (hasUnit) return { ...exact, ...unchecked };
  return exact.reason === "rounded" ? { ...exact, credit: null } : exact;
}
