/** What an instructor is told about a mathematical key, and about an answer that they try. */
import { translatable } from "#shared/languages.ts";
import { asTex } from "#shared/math/as-tex.ts";
import { readMath } from "#shared/math/read.ts";
import { contains, isA, node, operandsOf, substitute, variablesOf } from "#shared/math/tree.ts";
import type { MathConstant, MathVariable } from "../parts.ts";
import { expressionIn } from "./constant.ts";
import { compareAnswers } from "./equivalence.ts";
import { type Complex, evaluate } from "./evaluate.ts";
import { hasForm } from "./forms.ts";
import { keysOf, type MathQuestion, namesIn, variablesIn } from "./key.ts";
import { compareValues } from "./values.ts";

/** For each accepted answer, why it can't be saved, or null. */
export function mathKeyProblems(question: MathQuestion): (string | null)[] {
  const keys = keysOf(question);
  const domain = { variables: variablesIn(question, keys) };
  return keys.map(({ tree, reading: { unclear, suggestions }, constant }, at) => {
    const { form = "any", constant: chosen = "none" } = question.answers[at] ?? {};
    if (unclear?.kind === "unknown_name")
      return `We don't know “${unclear.about}”. Add it as a variable, or write * between its letters.`;
    const [one, other] = suggestions;
    if (unclear?.kind === "ambiguous" && other !== undefined)
      return translatable(
        `Write either ${one} or ${other}. If several letters are one name, add it as a variable.`,
      );
    if (tree === null || compareAnswers(tree, tree, domain) !== "same")
      return "This can't be calculated. Write an expression or equation such as (x+1)/2 or y = sqrt(x).";
    if (chosen !== "none" && (constant === "none" || variablesOf(tree).length === 0))
      return "Only an expression with a variable can be right up to a constant.";
    return hasForm(form, tree, tree) ? null : "Write the answer in the form that you require.";
  });
}

export interface KeyExplanation {
  /** TeX. Empty if it can't be read. */
  readonly reading: string;
  readonly constant: MathConstant;
  /** Variables that cancel, so that an answer without them is right too. */
  readonly withoutEffect: string[];
  /** Whether `i` is the imaginary unit here. It's an interest rate or a current once it's listed as a variable. */
  readonly isComplex: boolean;
  /** Whether it could be an interval or a point. `<1, 2>` can only be a point or vector. */
  readonly isPair: boolean;
}

/** How each accepted answer is read, and the variables of all of them. */
export function explainKeys(question: MathQuestion): { keys: KeyExplanation[]; variables: MathVariable[] } {
  const read = keysOf(question);
  const variables = variablesIn(question, read);
  const keys = read.map(({ tree, reading, constant }) => {
    const value = tree === null ? 0 : (expressionIn(tree) ?? tree);
    const hasNoEffect = (name: string) => {
      const moved = substitute(value, (each) =>
        each === name ? node("Add", node("Multiply", 2, name), 1) : each,
      );
      return compareAnswers(value, moved, { variables }) === "same";
    };
    return {
      reading: reading.tree === null ? "" : asTex(reading.tree),
      constant,
      withoutEffect: variablesOf(value).filter(hasNoEffect),
      isComplex: contains(value, "ImaginaryUnit"),
      isPair:
        isA(value, "Tuple", "List") && operandsOf(value).length === 2 && !contains(value, "PositiveInfinity"),
    };
  });
  return { keys, variables };
}

export interface Counterexample {
  readonly values: { name: string; value: string }[];
  readonly key: string;
  readonly answer: string;
}

/** Values at which an expression differs from the first correct key. It reveals the key, so it's only for staff. */
export function counterexampleFor(
  question: MathQuestion,
  typed: string,
  language?: string,
): Counterexample | null {
  const keys = keysOf(question);
  const correct = keys[question.answers.findIndex(({ credit }) => credit === 1)];
  const { tree } = readMath(typed, { variables: namesIn(question, keys), language });
  if (tree === null || correct === undefined || correct.tree === null || correct.constant !== "none")
    return null;
  const [key, answer] = [expressionIn(correct.tree), expressionIn(tree)];
  if (key === null || answer === null) return null;
  const { at } = compareValues(key, answer, { variables: variablesIn(question, keys) });
  if (at === undefined) return null;
  const shown = ({ re, im }: Complex, digits = 4) =>
    `${Number(re.toPrecision(digits))}${im === 0 ? "" : ` ${im < 0 ? "-" : "+"} ${Number(Math.abs(im).toPrecision(digits))}i`}`;
  const [wanted, given] = [evaluate(key, at), evaluate(answer, at)];
  const digits = [4, 8, 15].find((each) => shown(wanted, each) !== shown(given, each));
  return {
    values: variablesOf(key, answer).map((name) => ({ name, value: shown(evaluate(name, at)) })),
    key: shown(wanted, digits),
    answer: shown(given, digits),
  };
}
