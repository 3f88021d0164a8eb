/** Checks a final answer in Study, whose key is one line of text: words, a quantity or mathematics. */
import { type MathMatch, matchMath } from "./math/match-math.ts";

/** `text` is what the problem asks. A credit of null means that the student is asked again, with `feedback`. */
export function matchResult(
  { key, text }: { readonly key: string; readonly text: string },
  typed: string,
  language?: string,
): Pick<MathMatch, "credit" | "feedback" | "reading"> {
  return matchMath({ text, answers: [{ text: key, credit: 1, feedback: "" }] }, typed, { language });
}
