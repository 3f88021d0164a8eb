/** Grades a mathematical answer. What wasn't understood, or can't be decided, is left to a person and never gets a 0. */

import { asTex } from "#shared/math/as-tex.ts";
import { variableName } from "#shared/math/names.ts";
import { hasDecimalComma, readMath } from "#shared/math/read.ts";
import { substitute, subtreesOf, type Tree, variablesOf } from "#shared/math/tree.ts";
import { mathFeedback } from "../feedback.ts";
import type { MathForm, MathReason } from "../parts.ts";
import { compareUpToConstant, expressionIn, withoutConstant } from "./constant.ts";
import { mayBeRight, mayBeUnsolved, restsOnCase, type Setting } from "./doubts.ts";
import { compareAnswers } from "./equivalence.ts";
import { compareForms } from "./forms.ts";
import { type Key, keysOf, type MathQuestion, namesIn, variablesIn } from "./key.ts";
import { mayBeUnchanged } from "./rewriting.ts";

export interface MathMatch {
  /** The share of the points. Null if a person has to grade it, or practice has to ask again. */
  readonly credit: number | null;
  readonly feedback: string;
  readonly reason: MathReason;
  /** How the answer was read, in TeX. Empty if it wasn't. */
  readonly reading: string;
}

/** A decimal number this close to a value is taken for its rounding, like 0.33 for 1/3. */
const roundingShare = 0.011;
const needPerson: readonly MathReason[] = ["unreadable", "ambiguous", "undecided"];

function reasonFor({ tree: key, constant }: Key, form: MathForm, whole: Tree, setting: Setting): MathReason {
  // A rare random value can make a key divide by zero.
  if (key === null || compareAnswers(key, key, setting) !== "same") return "undecided";
  const expression = constant === "none" ? null : expressionIn(whole);
  const isFree = (name: string) =>
    !variablesOf(key).includes(name) &&
    (/^[CK]$/i.test(name) || (/^[A-Z]$/.test(name) && !setting.names.includes(name)));
  const { rest: answer, constant: letter } =
    expression === null ? { rest: whole, constant: null } : withoutConstant(expression, isFree);
  const compare = expression === null ? compareAnswers : compareUpToConstant;
  const sameness = compare(key, answer, setting);
  if (sameness === "same") {
    if (constant === "required" && letter === null) return "no_constant";
    if (form === "any") return "equivalent";
    return ({ same: "equivalent", unsure: "undecided", different: `not_${form}` } as const)[
      compareForms(form, key, answer)
    ];
  }
  if (sameness === "unsure" || mayBeRight(key, answer, setting, compare)) return "undecided";
  const foreign = variablesOf(expressionIn(answer) ?? 0).filter((name) => !setting.names.includes(name));
  if (constant !== "none") {
    // The constant may be somewhere else, as in (x^2 + C)/2.
    const fixed = substitute(expression ?? whole, (name) =>
      isFree(name) || foreign.includes(name) ? 1.7 : name,
    );
    if (
      expression === null
        ? compareAnswers(
            key,
            substitute(whole, (name) => (isFree(name) ? 0 : name)),
            setting,
          ) !== "different"
        : compare(key, fixed, setting) === "same"
    )
      return "undecided";
  }
  if (foreign.length > 0) return "other_variables";
  const hasDecimals = subtreesOf(answer).some((each) => typeof each === "number" && !Number.isInteger(each));
  return hasDecimals && compare(key, answer, { ...setting, within: roundingShare }) === "same"
    ? "rounded"
    : "different";
}

/**
 * The first accepted answer that is equivalent and has its form counts. `language` is the one that the preview used.
 * Long lists can take a second, so call it off the main thread.
 */
export function matchMath(
  question: MathQuestion,
  typed: string,
  { language }: { readonly language?: string | undefined } = {},
): MathMatch {
  const keys = keysOf(question);
  const names = namesIn(question, keys);
  const described = (question.variables ?? []).map(({ name }) => variableName(name));
  const setting = { variables: variablesIn(question, keys), names, described };
  const read = (text: string) => readMath(text, { variables: names, language });
  const { tree, suggestions } = read(typed);
  const reading = tree === null ? "" : asTex(tree, language !== undefined && hasDecimalComma(language));
  const unmatched = (reason: MathReason): MathMatch => ({
    credit: needPerson.includes(reason) ? null : 0,
    feedback: mathFeedback[reason],
    reason,
    reading,
  });

  function match(answer: Tree | null): MathMatch {
    if (answer === null) return unmatched("unreadable");
    const misses: MathReason[] = [];
    for (const [at, key] of keys.entries()) {
      const { form = "any", credit = 0, feedback = "" } = question.answers[at] ?? {};
      const reason = reasonFor(key, form, answer, setting);
      const { text } = question;
      const mayBeUndone = (wanted: Tree) =>
        mayBeUnsolved(wanted, answer, { text, typed }) ||
        (form === "any" && credit > 0 && mayBeUnchanged(wanted, answer, text, setting));
      if (reason === "equivalent" && mayBeUndone(key.tree ?? 0)) return unmatched("undecided");
      if (reason === "equivalent" && (credit === 1 || !misses.includes("undecided")))
        return { credit, feedback, reason, reading };
      if (credit > 0 && reason !== "different" && reason !== "equivalent") misses.push(reason);
    }
    return unmatched(misses.includes("undecided") ? "undecided" : (misses[0] ?? "different"));
  }

  if (typed.trim() === "") return unmatched("different");
  const result = match(tree);
  const { credit } = result;
  if (credit && restsOnCase(question, names, (variables) => readMath(typed, { variables, language }).tree))
    return { ...unmatched("ambiguous"), feedback: mathFeedback.otherCase };
  if (credit === null || credit === 1) return result;
  // Only what the preview showed can earn points. But if what it suggested would earn more, a person should look.
  const mayEarnMore = (other: MathMatch) =>
    other.reason === "undecided" || (other.credit ?? 0) > Math.max(0, credit);
  return suggestions.some((text) => mayEarnMore(match(read(text).tree))) ? unmatched("ambiguous") : result;
}
