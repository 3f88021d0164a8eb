/** A question while it's being written. Its options have no order yet, so no writer can favor a position. */
import type { Random } from "#base/random.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { Asked } from "../../stored-values.ts";
import type { CourseTerm } from "./facts.ts";

export const gapMark = "[[1]]";
export const distractorCount = 3;
/** Three options test as well as four (Rodriguez, 2005). */
export const distractorsMin = 2;

export interface Question extends Asked {
  readonly isGap: boolean;
  /** None if the answer is typed. */
  readonly distractors: readonly string[];
  /** For a typed answer, what is accepted besides the key. */
  readonly otherAnswers?: readonly string[];
  /** What is wrong with each distractor. */
  readonly feedback?: ReadonlyMap<string, string>;
  readonly explanation: string;
  readonly passage: IndexedPassage;
}

export interface Writing {
  readonly passages: readonly IndexedPassage[];
  /** Questions that must not come again, the newest last. */
  readonly asked: readonly Asked[];
  /** Applies what instructors have changed in the study guide. */
  readonly review?: ((terms: readonly CourseTerm[]) => CourseTerm[]) | undefined;
  readonly embedder: Embedder;
  readonly random: Random;
  readonly signal: AbortSignal;
}

/** The options in a random order. */
export function optionsOf(
  { key, distractors }: Pick<Question, "key" | "distractors">,
  random: Random,
): string[] {
  return [key, ...distractors]
    .map((text) => ({ text, lot: random.bytes(6) }))
    .sort((a, b) => Buffer.compare(a.lot, b.lot))
    .map(({ text }) => text);
}
