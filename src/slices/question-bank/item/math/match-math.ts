/** Grades a mathematical answer. What wasn't understood, or can't be decided, is left to a person and never gets a 0. */

import { asTex } from "#shared/math/as-tex.ts";
import { inOtherCase, variableName } from "#shared/math/names.ts";
import { hasDecimalComma, readMath } from "#shared/math/read.ts";
import { contains, node, substitute, subtreesOf, type Tree, variablesOf } from "#shared/math/tree.ts";
import { constants } from "#shared/math/vocabulary.ts";
import { mathFeedback } from "../feedback.ts";
import type { MathForm, MathReason } from "../parts.ts";
import { isCondition } from "./conditions.ts";
import { compareUpToConstant, expressionIn, withoutConstant } from "./constant.ts";
import { compareAnswers } from "./equivalence.ts";
import { hasForm } from "./forms.ts";
import { type Key, keysOf, type MathQuestion, namesIn, namesInText, variablesIn } from "./key.ts";
import { type Domain, roundingShare, type Sameness } from "./values.ts";

export interface MathMatch {
  /** The share of the points. Null if a person has to grade it, or practice has to ask again. */
  readonly credit: number | null;
  readonly feedback: string;
  readonly reason: MathReason;
  /** How the answer was read, in TeX. Empty if it wasn't. */
  readonly reading: string;
}

const needPerson: readonly MathReason[] = ["unreadable", "ambiguous", "undecided"];

interface Setting extends Domain {
  /** Those that answers are read with. */
  readonly names: readonly string[];
  /** Those whose kind the instructor has chosen. */
  readonly described: readonly string[];
}

/** Whether a different answer would be right under an assumption that the instructor may have made without saying so. */
function mayBeRight(
  key: Tree,
  answer: Tree,
  setting: Setting,
  compare: (answer: Tree, domain: Domain) => Sameness,
): boolean {
  const [wanted, given] = [variablesOf(key), variablesOf(answer)];
  // Engineers call the imaginary unit j.
  if (contains(key, "ImaginaryUnit") && given.includes("j") && !wanted.includes("j"))
    return (
      compare(
        substitute(answer, (name) => (name === "j" ? node("ImaginaryUnit") : name)),
        setting,
      ) === "same"
    );
  if (isCondition(key) || (wanted.length < 2 && !contains(key, "Pi"))) return false;
  // Other letters for free constants: c2 and c1, or A and B, for c1 and c2, or nπ for kπ.
  const swapped = substitute(answer, (name) =>
    name.replace(/(?<=^[CK]_)[12]$/i, (index) => String(3 - Number(index))),
  );
  if (contains(key, "ExponentialE", "Exp", "Sin", "Power") && compare(swapped, setting) === "same")
    return true;
  const missing = wanted.filter((name) => !given.includes(name));
  const own = given.filter((name) => !setting.names.includes(name));
  if (own.length > 0 && own.length === missing.length)
    return (
      compare(
        substitute(answer, (name) => missing[own.indexOf(name)] ?? name),
        setting,
      ) === "same"
    );
  if (contains(key, "Abs", "PlusMinus") || contains(answer, "Abs")) return false;
  const variables = setting.variables.map((each) =>
    each.kind === "real" && !setting.described.includes(each.name)
      ? { ...each, kind: "positive" as const }
      : each,
  );
  return compare(answer, { ...setting, variables }) !== "different";
}

function reasonFor({ tree: key, constant }: Key, form: MathForm, whole: Tree, setting: Setting): MathReason {
  // A rare random value can make a key divide by zero.
  if (key === null || compareAnswers(key, key, setting) !== "same") return "undecided";
  const expression = constant === "none" ? null : expressionIn(whole);
  const isFree = (name: string) =>
    !variablesOf(key).includes(name) &&
    (/^[CK]$/i.test(name) || (/^[A-Z]$/.test(name) && !setting.names.includes(name)));
  const { rest: answer, constant: letter } =
    expression === null ? { rest: whole, constant: null } : withoutConstant(expression, isFree);
  const compare = (tree: Tree, domain: Domain) =>
    (expression === null ? compareAnswers : compareUpToConstant)(key, tree, domain);
  const sameness = compare(answer, setting);
  if (sameness === "same") {
    if (constant === "required" && letter === null) return "no_constant";
    return form === "any" || hasForm(form, key, answer) ? "equivalent" : `not_${form}`;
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
        : compare(fixed, setting) === "same"
    )
      return "undecided";
  }
  if (foreign.length > 0) return "other_variables";
  const hasDecimals = subtreesOf(answer).some((each) => typeof each === "number" && !Number.isInteger(each));
  return hasDecimals && compare(answer, { ...setting, within: roundingShare }) === "same"
    ? "rounded"
    : "different";
}

/** We read r as R if the question has no r. But unless its text names the R, both could be in a figure or on a sheet. */
function restsOnCase(
  question: MathQuestion,
  names: string[],
  read: (variables: string[]) => Tree | null,
): boolean {
  const named = question.text.includes("![") ? [] : namesInText(question);
  const twins = names
    .filter((name) => !named.includes(name))
    .map(inOtherCase)
    .filter((name) => !constants.has(name));
  return JSON.stringify(read(names)) !== JSON.stringify(read([...names, ...twins]));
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
    return unmatched("ambiguous");
  if (credit === null || credit === 1) return result;
  // Only what the preview showed can earn points. But if what it suggested would earn more, a person should look.
  return suggestions.some((text) => (match(read(text).tree).credit ?? 0) > Math.max(0, credit))
    ? unmatched("ambiguous")
    : result;
}
