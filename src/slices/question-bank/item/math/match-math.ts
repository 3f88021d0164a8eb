/** Scores a mathematical answer. */
import { translatable } from "#shared/languages.ts";
import type { AcceptedText, MathForm } from "../parts.ts";
import { isEquivalent, isVariable } from "./equivalence.ts";
import { UnknownOperator } from "./evaluate.ts";
import { hasForm } from "./forms.ts";
import { leavesOf, readMath, type Tree } from "./read.ts";

const wrongForm: Readonly<Record<MathForm, string>> = {
  any: "",
  factored: translatable("This has the right value, but isn't fully factored."),
  expanded: translatable("This has the right value, but isn't fully expanded."),
  simplified: translatable("This has the right value, but can be simplified."),
};

/** Null if we can't calculate with one of them. */
function compare(key: Tree, answer: Tree, within = 0): boolean | null {
  try {
    return isEquivalent(key, answer, within);
  } catch (error) {
    if (error instanceof UnknownOperator || error instanceof TypeError) return null;
    throw error;
  }
}

function treeIn(typed: string): Tree | null {
  const reading = readMath(typed);
  return reading === "slow" ? null : reading.tree;
}

/** Whether reading it takes too long. Then a person grades it. */
export const isTooSlow = (typed: string): boolean => readMath(typed) === "slow";

/** Why this can't be the key of a question, or null. */
export function mathKeyProblem({ text, form = "any" }: Pick<AcceptedText, "text" | "form">): string | null {
  const key = treeIn(text);
  if (key === null || compare(key, key) !== true)
    return "This can't be calculated. Write an expression or equation such as (x+1)/2 or y = sqrt(x).";
  return hasForm(form, key, key) ? null : "Write the answer in the form that you require.";
}

/** The first accepted answer that is equivalent and has its form, or else feedback on what is missing. */
export function matchMath(
  answers: readonly AcceptedText[],
  typed: string,
): Pick<AcceptedText, "credit" | "feedback"> | undefined {
  if (typed.trim() === "") return undefined;
  const answer = treeIn(typed);
  if (answer === null)
    return { credit: 0, feedback: "This can't be read as mathematics. Check its brackets and signs." };
  let hint: string | undefined;
  for (const accepted of answers) {
    const key = treeIn(accepted.text);
    if (key === null || !compare(key, answer)) continue;
    if (hasForm(accepted.form ?? "any", key, answer)) return accepted;
    if (accepted.credit > 0) hint ??= wrongForm[accepted.form ?? "any"];
  }
  return hint === undefined ? undefined : { credit: 0, feedback: hint };
}

/** For practice, where people round: equivalent, or the same number to the decimals that the shorter one has (at least two digits). */
export function isSameResult(key: string, typed: string): boolean {
  const [wanted, given] = [treeIn(key), treeIn(typed)];
  if (wanted === null || given === null) return false;
  const rounding = [wanted, given].map((tree) => {
    const [only, ...others] = leavesOf(tree).filter((leaf) => !isVariable(leaf));
    const decimals = /\.(\d+)$/.exec(String(only))?.[1]?.length;
    const share =
      others.length === 0 && decimals !== undefined ? 0.501 / 10 ** decimals / Math.abs(Number(only)) : 0;
    return share <= 0.05 ? share : 0;
  });
  return compare(wanted, given, Math.max(...rounding)) === true;
}
