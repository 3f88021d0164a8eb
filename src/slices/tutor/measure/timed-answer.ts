/** What a student would get from the chat model, and how soon. For the admin's page and for the evaluation. */
import type { Clock } from "#base/clock.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import type { Chunk } from "../pipeline/chunks.ts";

export interface TimedAnswer extends WholeAnswer {
  /** Until the first word of the explanation. Null if none stayed. */
  readonly firstWordMs: number | null;
  /** Why there is no explanation, if the model tried. */
  readonly failure: string | null;
}

/** Reads an answer to its end. */
export async function timedAnswer(answer: AsyncIterable<Chunk>, clock: Clock): Promise<TimedAnswer> {
  const began = clock.monotonic();
  const chunks: Chunk[] = [];
  let firstWordMs: number | null = null;
  for await (const chunk of answer) {
    chunks.push(chunk);
    if (chunk.restart !== undefined) firstWordMs = null;
    if (chunk.explanation !== undefined) firstWordMs ??= Math.round(clock.monotonic() - began);
  }
  const whole = wholeAnswer(chunks);
  if (whole.explanation !== "") return { ...whole, firstWordMs, failure: null };
  const failure = chunks.findLast(({ restart }) => restart)?.restart?.reason || null;
  return { ...whole, firstWordMs: null, failure };
}
