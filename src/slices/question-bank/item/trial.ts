/** What the editor learns about an item, and about an answer that its author tries. */
import { z } from "zod";
import type { ItemResponse } from "./answering.ts";
import type { ItemContent } from "./content.ts";
import { keyReadingsOf } from "./key-readings.ts";
import { counterexampleFor } from "./math/explain.ts";
import { type MathQuestion, questionOfStep } from "./math/key.ts";
import { matchMath } from "./math/match-math.ts";
import { MathReason, typedLengthMax } from "./parts.ts";
import { problemsOf } from "./problems.ts";
import { score } from "./score.ts";
import { show } from "./show.ts";
import { solutionOf } from "./solution.ts";
import { type Variant, variantOf } from "./variant.ts";
import { itemWarnings } from "./warnings.ts";

export const MathExplanation = z
  .object({
    step: z.int().nullable().meta({ description: "From 1. Null if the question has no steps." }),
    reason: MathReason,
    counterexample: z
      .object({
        values: z.array(z.object({ name: z.string(), value: z.string() })),
        key: z.string(),
        answer: z.string(),
      })
      .nullable()
      .meta({ description: "Values at which the answer differs from the first correct key." }),
  })
  .meta({ id: "MathExplanation", description: "Why a mathematical answer is right or wrong." });
type MathExplanation = z.output<typeof MathExplanation>;

interface Tried {
  /** Already tidied. */
  readonly content: ItemContent;
  readonly seed: number;
  readonly response: ItemResponse | null;
}

/** `trial` is null if there are problems. It takes and returns plain data, so it can run on any thread. */
export function trialOf({ content, seed, response }: Tried) {
  const problems = problemsOf(content);
  const readings = keyReadingsOf(content, seed);
  if (problems.length > 0) return { problems, readings, trial: null };
  const variant = variantOf(content, seed);
  const trial = {
    shown: show(variant, { shuffle: true }),
    score: score(variant, response),
    explanations: response === null ? [] : explanationsOf(variant, response),
    solution: solutionOf(variant),
    hints: variant.hints,
    warnings: itemWarnings(content),
  };
  return { problems, readings, trial };
}

function explanationsOf(variant: Variant, { text, parts, language }: ItemResponse): MathExplanation[] {
  function explain(question: MathQuestion, step: number | null, typed = ""): MathExplanation[] {
    if (typed.trim() === "") return [];
    const { reason } = matchMath(question, typed, { language });
    const differs = reason === "different" || reason === "rounded";
    return [{ step, reason, counterexample: differs ? counterexampleFor(question, typed, language) : null }];
  }
  if (variant.type === "math") return explain(variant, null, text.slice(0, typedLengthMax));
  return variant.gaps.flatMap((gap, at) =>
    gap.kind === "math"
      ? explain(questionOfStep(variant, gap), at + 1, parts.find(({ id }) => id === gap.id)?.value)
      : [],
  );
}
