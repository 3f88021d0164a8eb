/**
 * Keeps mathematics off the main thread. Other slices can only score through this file. Await its functions in `prepare`,
 * a stream or a job, never in a transaction or on a snapshot. They throw `Unavailable` if the pool is too busy.
 */
import { assert } from "#base/assert.ts";
import { createThreadPool } from "#engines/thread-pool.ts";
import { type Problem, Refusal } from "#kernel/declare/errors.ts";
import { translatable } from "#shared/languages.ts";
import type { ItemResponse, ItemScore } from "./answering.ts";
import type { ItemContent } from "./content.ts";
import { matchResult } from "./match-result.ts";
import type { MathFunctions } from "./math-worker.ts";
import { problemsOf } from "./problems.ts";
import { isBlank } from "./response.ts";
import { score } from "./score.ts";
import { trialOf } from "./trial.ts";
import type { Variant } from "./variant.ts";
import { itemWarnings } from "./warnings.ts";

/** Calls a function of `math-worker.ts`. Null if it runs out of time or memory. An ordinary answer takes milliseconds. */
const inMathPool = createThreadPool<MathFunctions>(new URL("./math-worker.ts", import.meta.url), {
  runMsMax: 3_000,
});

/** Whether the item has a mathematical answer key. */
export const hasMath = ({ type, gaps }: ItemContent): boolean =>
  type === "math" || gaps.some(({ kind }) => kind === "math");

/** The score of an answer that the key hasn't decided. */
export const undecidedScore: ItemScore = { fraction: null, parts: [], feedback: "" };

/** Scores any answer. Only mathematics takes a thread, and is left to a person if it takes too long. */
export async function scoreInPool(variant: Variant, response: ItemResponse | null): Promise<ItemScore> {
  if (!hasMath(variant) || isBlank(response)) return score(variant, response);
  return (await inMathPool("score", variant, response)) ?? undecidedScore;
}

/** Scores a response synchronously. Only works for items without mathematics, so check `hasMath` first. */
export function scoreWithoutMath(variant: Variant, response: ItemResponse | null): ItemScore {
  assert(!hasMath(variant), "mathematics is scored with scoreInPool");
  return score(variant, response);
}

const fewWords = /^[\p{L} ]{1,40}$/u;

/** Checks a final answer in Study. A credit of null means that the student is asked again. */
export async function matchResultInPool(
  ...args: Parameters<typeof matchResult>
): Promise<ReturnType<typeof matchResult>> {
  const [{ key }, typed] = args;
  if (fewWords.test(key) && fewWords.test(typed)) return matchResult(...args);
  return (await inMathPool("matchResult", ...args)) ?? { credit: null, feedback: "", reading: "" };
}

/** What must be fixed before an item can be saved. */
export async function problemsInPool(content: ItemContent): Promise<Problem[]> {
  if (!hasMath(content)) return problemsOf(content);
  return (await inMathPool("problemsOf", content)) ?? [tooSlow(content)];
}

const tooSlow = ({ type }: ItemContent): Problem => ({
  field: type === "math" ? "answers" : "gaps",
  message: translatable("These answers take too long to check. Use fewer or simpler ones."),
});

/** What can be saved, but is probably a mistake. */
export async function warningsInPool(content: ItemContent): Promise<string[]> {
  return hasMath(content) ? ((await inMathPool("itemWarnings", content)) ?? []) : itemWarnings(content);
}

/** How each mathematical key is read, in TeX, with one draw of the random values. Empty if that takes too long. */
export async function keyReadingsInPool(content: ItemContent): Promise<string[]> {
  return (await inMathPool("keyReadingsOf", content, 1))?.keys.map(({ reading }) => reading) ?? [];
}

/** All that the editor shows about an item, its keys and a tried answer. */
export async function trialInPool(tried: Parameters<typeof trialOf>[0]): Promise<ReturnType<typeof trialOf>> {
  if (!hasMath(tried.content)) return trialOf(tried);
  const trial = await inMathPool("trialOf", tried);
  return trial ?? { problems: [tooSlow(tried.content)], readings: { keys: [], variables: [] }, trial: null };
}

/** What operations that call `askAgain` declare. */
export const unclearRefusals = { answer_unclear: "invalid_input" } as const;

/** Refuses an answer that wasn't understood, so that it doesn't count as a mistake or a try. */
export function askAgain({
  feedback,
  parts = [],
}: Partial<Pick<ItemScore, "feedback" | "parts">> = {}): Refusal {
  const message =
    feedback ||
    parts.find(({ needsPerson }) => needsPerson)?.feedback ||
    translatable("We can't check this answer, so it didn't count as a try. Write it in another way.");
  return new Refusal("answer_unclear", message, { kind: "invalid_input" });
}
