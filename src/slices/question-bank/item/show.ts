/** Takes the key out of a variant. */

import { imageIn } from "#shared/questions/image-ids.ts";
import { listedRegions } from "#shared/questions/regions.ts";
import type { ShownItem } from "./answering.ts";
import { type MathQuestion, namesIn, questionOfStep } from "./math/key.ts";
import { bestOf } from "./score.ts";
import { chanceOf, type Variant } from "./variant.ts";

type Options = ShownItem["options"];

/** What a student sees. `shuffle` is the quiz's setting. An order that would reveal the key is always shuffled. */
export function show(variant: Variant, { shuffle }: { readonly shuffle: boolean }): ShownItem {
  const { type, seed } = variant;
  const listed = (options: Options, isShuffled: boolean, salt = ""): Options =>
    options
      .map(({ id, text }) => ({ id, text, place: isShuffled ? chanceOf(seed, `${salt}/${id}`) : 0 }))
      .sort((one, other) => one.place - other.place)
      .map(({ id, text }) => ({ id, text }));

  function options(): Options {
    if (type === "hotspot")
      return listed(
        listedRegions(variant.regions).map(({ id, label }) => ({ id, text: label })),
        true,
      );
    if (type === "true_false")
      return listed(variant.options, false).sort((one) => (one.id === "true" ? -1 : 1));
    if (type !== "ordering")
      return listed(variant.options, type === "matching" || (shuffle && variant.shuffle));
    // An ordering question never starts in the correct order. With two options it may, or the opposite order would always be the answer.
    const tries = ["a", "b", "c", "d", "e", "f", "g", "h"].map((salt) => listed(variant.options, true, salt));
    const mixed = tries.find(
      (order) => order.length < 3 || order.some(({ id }, at) => id !== variant.options[at]?.id),
    );
    return mixed ?? listed(variant.options, false).reverse();
  }

  const unit = variant.units.find(({ multiplier }) => multiplier === 1)?.name ?? "";
  // If the key's own unit has no name, students can't know what a bare number means.
  const needsUnit = variant.units.length > 0 && (variant.unitPenalty > 0 || unit === "");
  return {
    type,
    text: variant.text,
    options: options(),
    prompts: listed(variant.prompts, shuffle && variant.shuffle, "prompts"),
    // Authors nearly always write a gap's correct choice first, so this doesn't wait for the quiz's setting.
    gaps: variant.gaps.map((gap) => ({
      id: gap.id,
      kind: gap.kind,
      options: gap.kind === "dropdown" ? listed(gap.options, gap.shuffle, gap.id) : [],
      ...(type === "steps" && { prompt: gap.prompt ?? "", hint: gap.hint ?? "" }),
      ...(gap.kind === "number" && figuresOf(gap)),
      ...(gap.kind === "math" && mathOf(questionOfStep(variant, gap))),
    })),
    ...(type === "math" && mathOf(variant)),
    unit: needsUnit ? "" : unit,
    needsUnit,
    ...(unit !== "" && !needsUnit && { units: variant.units.map(({ name }) => name) }),
    ...(type === "numeric" && figuresOf(variant)),
    image: imageIn(variant.image),
    template: variant.template,
    wordsMin: variant.wordsMin,
    wordsMax: variant.wordsMax,
    filesMax: variant.filesMax,
    extensions: variant.extensions,
  };
}

const figuresOf = ({ significantFigures = 0 }: Pick<Variant, "significantFigures">) =>
  significantFigures > 0 && { significantFigures };

const mathOf = (question: MathQuestion) => ({
  form: bestOf(question.answers)?.form ?? "any",
  variables: namesIn(question),
});
