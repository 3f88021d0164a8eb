/** Has a model put a hint into words, and checks that it gives nothing away. */
import { givesAway } from "../explanation/assess.ts";
import { checkedReply, growingReply } from "../explanation/output/checked-reply.ts";
import { type Model, requestFor, UnusableReply } from "../explanation/request.ts";
import type { GradedWork } from "../pipeline/tools.ts";
import { isOnlyHint, isOtherProblem } from "./giveaways.ts";
import type { Level } from "./ladder.ts";

export interface HintRequest {
  readonly kind: Level;
  readonly work: Pick<GradedWork, "title" | "text">;
  readonly task: string;
  readonly attempt: string;
  /** From the course. */
  readonly rule: string;
}

const calls = {
  1: { prompt: "hint-nudge", tokensMax: 70 },
  2: { prompt: "hint-attempt", tokensMax: 70 },
  3: { prompt: "hint-example", tokensMax: 500 },
};
const ruleOnly = { prompt: "hint-rule", tokensMax: 80 };

/**
 * Throws `UnusableReply` if the hint fails a check. A model can't give away or obey what it never sees: the student's
 * words only reach it if they show an attempt, and the example is written without the task.
 */
export async function writtenHint(
  model: Model,
  { kind, work, task, attempt, rule }: HintRequest,
  { isStrong }: { readonly isStrong: boolean },
): Promise<string> {
  // A small model can't find the student's mistake, and often recommends the mistake when it's asked to. So it only gets the rule.
  const call = isStrong ? calls[kind] : ruleOnly;
  const sections = {
    sources: rule,
    task: isStrong && kind < 3 ? task : "",
    work: isStrong && kind < 3 ? attempt : "",
  };
  const context = `${sections.task}\n${sections.work}`;
  const asked = [
    model,
    requestFor(model, { ...call, sections, thinking: "low" }),
    { sources: rule, context },
  ] as const;
  const hint = await (kind === 3 ? checkedReply(...asked) : firstOf(growingReply(...asked)));
  const passes = kind === 3 ? isOtherProblem(hint, rule, work) : isOnlyHint(hint, `${rule}\n${context}`);
  if (!passes || (isStrong && (await givesAway(model, task, hint))))
    throw new UnusableReply("The model's hint gave too much away.");
  return hint;
}

/** One sentence was asked for. A model that goes on usually goes on to the solution, so it's stopped there. */
async function firstOf(sentences: AsyncIterable<string>): Promise<string> {
  for await (const sentence of sentences) return sentence;
  return "";
}
