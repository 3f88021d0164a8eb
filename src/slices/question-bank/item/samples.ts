/** Twenty variants of an item, for its author to check. */

import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import { exactReadings } from "#shared/text/typed-number.ts";
import type { ItemContent } from "./content.ts";
import { calculate } from "./formula.ts";
import { matchNumber } from "./match-number.ts";
import { score } from "./score.ts";
import { solutionOf } from "./solution.ts";
import { sampleSeeds, type Variant, variantOf } from "./variant.ts";
import { numberText } from "./whole-numbers.ts";

export const SampleVariant = z
  .object({
    seed: z.int(),
    values: z.array(z.object({ name: z.string(), value: z.string() })),
    answer: z.string(),
    hasClash: z
      .boolean()
      .meta({ description: "Two options are the same, or a listed mistake gives the correct answer." }),
  })
  .meta({ id: "SampleVariant" });

function hasClash(variant: Variant): boolean {
  const { values } = variant;
  const asTyped = (key: string) => [exactReadings(key)[0] ?? calculate(key, values).exact];
  if (variant.type === "hotspot") return score(variant, solutionOf(variant).response).fraction !== 1;
  return [variant, ...variant.gaps].some((key) => {
    const { options, numbers } = key;
    const fold = (text: string) => (key.isCaseSensitive ? text : text.toLowerCase()).trim();
    const accepted = new Set(key.answers.filter(({ credit }) => credit === 1).map(({ text }) => fold(text)));
    const correct = numbers.filter(({ credit }) => credit === 1);
    const isHidden = (value: string) => matchNumber(numbers, asTyped(value), values)?.credit !== 1;
    const passes = (value: string) => matchNumber(correct, asTyped(value), values) !== undefined;
    return (
      (variant.type !== "ordering" &&
        new Set(options.map(({ text }) => text.trim())).size < options.length) ||
      numbers.some(
        ({ credit, match, value }) =>
          match !== "any" && (credit === 1 ? isHidden(value) : credit <= 0 && passes(value)),
      ) ||
      key.answers.some(({ credit, text }) => credit <= 0 && accepted.has(fold(text)))
    );
  });
}

function answerOf(variant: Variant): string {
  const { text, optionIds, parts } = solutionOf(variant).response;
  const named = (value: string, { options }: Pick<Variant, "options"> = variant) =>
    options.find(({ id }) => id === value)?.text ?? value;
  const fragments = [
    ...optionIds.map((id) => named(id)),
    ...parts.map(({ value }, at) => named(value, variant.gaps[at])),
  ];
  return (text || fragments.join("; ")).slice(0, 200).toWellFormed();
}

/** The samples of an item without problems. Without parameters there is only one. */
export async function samplesOf(content: ItemContent): Promise<z.output<typeof SampleVariant>[]> {
  const samples = [];
  for (const seed of content.parameters.length > 0 ? sampleSeeds : [1]) {
    // Twenty variants of a large item would hold up other requests.
    await setImmediate();
    const variant = variantOf(content, seed);
    const values = [...variant.values].map(([name, value]) => ({ name, value: numberText(value) }));
    samples.push({ seed, values, answer: answerOf(variant), hasClash: hasClash(variant) });
  }
  return samples;
}
