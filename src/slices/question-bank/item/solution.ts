/** The correct answer, for reviews. */

import { pointIn } from "#shared/questions/regions.ts";
import type { ItemResponse, ItemSolution } from "./answering.ts";
import { calculate, tidyNumber, type Values } from "./formula.ts";
import { matchNumber, withFigures } from "./match-number.ts";
import { typedKey } from "./math/key.ts";
import type { AcceptedText, ItemGap, ItemUnit } from "./parts.ts";
import { segmentsOf } from "./patterns.ts";
import { bestOf } from "./score.ts";
import type { Variant } from "./variant.ts";
import { numberText } from "./whole-numbers.ts";

/** An answer that gets full points, and the general feedback. If only a pattern is accepted, it's the pattern. */
export function solutionOf(variant: Variant): ItemSolution {
  return {
    response: { optionIds: [], text: "", parts: [], fileIds: [], ...correctAnswer(variant) },
    regions: variant.regions.filter(({ credit }) => credit > 0),
    feedback: variant.feedback,
  };
}

function correctAnswer(variant: Variant): Partial<ItemResponse> {
  const { options, values } = variant;
  switch (variant.type) {
    case "single_choice":
    case "true_false": {
      const best = bestOf(options);
      return { optionIds: best === undefined ? [] : [best.id] };
    }
    case "multiple_choice":
      return { optionIds: options.filter(({ credit }) => credit > 0).map(({ id }) => id) };
    case "ordering":
      return { optionIds: options.map(({ id }) => id) };
    case "short_text":
      return { text: correctText(variant.answers) };
    case "math":
      return { text: typedKey(correctText(variant.answers), variant) };
    case "numeric":
      return { text: correctNumber(variant, values, variant.units[0]) };
    case "matching":
      return { parts: variant.prompts.map(({ id, optionId }) => ({ id, value: optionId })) };
    case "gap_text":
    case "steps":
      return { parts: variant.gaps.map((gap) => ({ id: gap.id, value: correctInGap(gap, variant) })) };
    case "hotspot": {
      const region = bestOf(variant.regions);
      return { point: region && pointIn(region) };
    }
    default:
      return { text: variant.modelAnswer };
  }
}

function correctInGap(gap: ItemGap, variant: Variant): string {
  if (gap.kind === "math") return typedKey(correctText(gap.answers), variant);
  if (gap.kind === "dropdown") return bestOf(gap.options)?.id ?? "";
  return gap.kind === "number" ? correctNumber(gap, variant.values) : correctText(gap.answers);
}

function correctText(answers: readonly AcceptedText[]): string {
  const best = bestOf(
    ["exact", "wildcard", "pattern"].flatMap((kind) => answers.filter(({ match }) => match === kind)),
  );
  return best?.match === "wildcard" ? segmentsOf(best.text).join("…") : (best?.text ?? "");
}

function correctNumber(
  { numbers, significantFigures = 0 }: Pick<ItemGap, "numbers" | "significantFigures">,
  values: Values,
  unit?: ItemUnit,
): string {
  const best = bestOf(numbers);
  if (best === undefined) return "";
  const from = best.match === "any" ? 0 : calculate(best.value, values).value;
  const exact = best.match === "range" ? (from + calculate(best.upTo, values).value) / 2 : from;
  if (significantFigures > 0)
    return `${withFigures(exact * (unit?.multiplier ?? 1), significantFigures)} ${unit?.name ?? ""}`.trim();
  const { exact: key } = calculate(best.value, values);
  if (typeof key === "bigint" && (unit?.multiplier ?? 1) === 1)
    return `${numberText(key)} ${unit?.name ?? ""}`.trim();
  // The key has more digits than floating point, and all of them count.
  if (matchNumber([best], [key], values) === undefined && (unit?.multiplier ?? 1) === 1)
    return `${best.value} ${unit?.name ?? ""}`.trim();
  const short = Number.isInteger(exact) ? exact : Number(exact.toPrecision(6));
  const value = matchNumber([best], [short], values) === undefined ? exact : short;
  return `${tidyNumber(value * (unit?.multiplier ?? 1))} ${unit?.name ?? ""}`.trim();
}
