/** Checks parameters and formulas by calculating the sample variants. */
import type { Problem } from "#kernel/declare/errors.ts";
import type { ItemContent } from "./content.ts";
import { calculate } from "./formula.ts";
import { formulasOf } from "./match-number.ts";
import type { ItemParameter } from "./parts.ts";
import { sampleSeeds, valuesOf, withMarkers } from "./variant.ts";

/** The limit for all formulas of an item together. Even the shortest counts as 20 characters. This keeps twenty variants quick. */
const formulaCharactersMax = 3_000;

function parameterProblem(
  { name, kind, min, max, values }: ItemParameter,
  earlier: readonly ItemParameter[],
) {
  if (earlier.some((other) => other.name === name)) return "Another random value has this name.";
  if (kind === "formula") return null;
  if (kind === "range") return min > max ? "The lowest value is above the highest." : null;
  if (values.length === 0) return "List at least one value.";
  const isUneven = earlier.some((other) => other.kind === "column" && other.values.length !== values.length);
  return kind === "column" && isUneven ? "Linked lists need the same number of values." : null;
}

/** The problems of the first variant that has any. */
export function formulaProblems(content: ItemContent): Problem[] {
  const { parameters } = content;
  const problems: Problem[] = [];
  const report = (field: string, message: string | null) =>
    message !== null && problems.push({ field, message });
  /** `known`: how many of the parameters it can use. */
  const formulas: { field: string; formula: string; known?: number }[] = [];
  for (const [at, parameter] of parameters.entries()) {
    report(`parameters.${at}.name`, parameterProblem(parameter, parameters.slice(0, at)));
    if (parameter.kind === "formula")
      formulas.push({ field: `parameters.${at}.formula`, formula: parameter.formula, known: at });
  }
  for (const [place, { numbers }] of [content, ...content.gaps].entries())
    for (const [at, number] of numbers.entries()) {
      const field = `${place === 0 ? "" : `gaps.${place - 1}.`}numbers.${at}`;
      formulas.push(...formulasOf(number).map(([name, formula]) => ({ field: `${field}.${name}`, formula })));
      const isCount = Number.isInteger(number.tolerance) && number.tolerance >= 1 && number.tolerance <= 15;
      if (number.match === "digits" && !isCount) report(`${field}.tolerance`, "Use 1 to 15 digits.");
    }
  withMarkers(content, (formula) => {
    formulas.push({ field: "text", formula });
    return "";
  });
  if (formulas.reduce((sum, { formula }) => sum + Math.max(20, formula.length), 0) > formulaCharactersMax)
    report("text", "This question has too many formulas. Split it into several.");
  for (const seed of parameters.length > 0 ? sampleSeeds : [1]) {
    if (problems.length > 0) break;
    const values = [...valuesOf(parameters, seed)];
    for (const { field, formula, known } of formulas)
      report(field, calculate(formula, new Map(values.slice(0, known))).problem);
  }
  return problems;
}
