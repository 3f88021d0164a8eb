/** Finds the keys of an item that mean something else than in 0.4. Only for its worker, because it loads the old parser. */

import { asTex } from "#shared/math/as-tex.ts";
import { drawnValues } from "#shared/math/tokens.ts";
import { readResultKey } from "#shared/quantities/result-key.ts";
import type { ItemContent } from "../item/content.ts";
import { compareAnswers } from "../item/math/equivalence.ts";
import { keysOf, type MathQuestion, questionOfStep, variablesIn } from "../item/math/key.ts";
import { sampleSeeds, variantOf } from "../item/variant.ts";
import { earlierReading } from "./earlier-reading.ts";

/** Both readings are in TeX, and empty if there is none. */
type Difference = Record<"key" | "before" | "after", string>;

/** Tries 20 variants of an item, and stops at the first that differs. A string is a key in Study. */
export function compareReadings(source: ItemContent | string): Difference[] {
  if (typeof source === "string") {
    if (["words", "quantity"].includes(readResultKey(source).kind)) return [];
    // Study compares what it can't read as text, as it did before.
    return differencesIn([{ text: "", answers: [{ text: source, credit: 1, feedback: "" }] }]).filter(
      ({ before }) => before !== "",
    );
  }
  for (const seed of source.parameters.length > 0 ? sampleSeeds : [1]) {
    const variant = variantOf(source, seed);
    const steps = variant.gaps
      .filter(({ kind }) => kind === "math")
      .map((gap) => questionOfStep(variant, gap));
    const differences = differencesIn([variant, ...steps]);
    if (differences.length > 0) return differences;
  }
  return [];
}

function differencesIn(questions: readonly MathQuestion[]): Difference[] {
  return questions.flatMap((question) => {
    const keys = keysOf(question);
    const domain = { variables: variablesIn(question, keys) };
    return keys.flatMap(({ reading: { tree } }, at) => {
      // Random values were filled in as text.
      const key = question.answers[at]?.text.replaceAll(drawnValues, "$1") ?? "";
      const earlier = earlierReading(key);
      const [before = "", after = ""] = [earlier, tree].map((each) => (each === null ? "" : asTex(each)));
      const isSame =
        tree !== null &&
        earlier !== null &&
        (before === after || compareAnswers(tree, earlier, domain) === "same");
      return isSame ? [] : { key, before, after };
    });
  });
}
