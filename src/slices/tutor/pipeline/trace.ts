import { ModelFailure } from "#engines/language-models/port.ts";
import { startSpan, stepsIn } from "#engines/telemetry/spans.ts";
import type { Chunks } from "./chunks.ts";
import type { StageName } from "./stage-names.ts";
import type { Tools } from "./tools.ts";

/**
 * Runs a stage and reports its start, its end and its duration. Errors are reported and thrown again. `work` is a
 * function, or the chunks of a stage that streams.
 */
export async function* traced<Result>(
  { clock, signal }: Pick<Tools, "clock" | "signal">,
  name: StageName,
  work: (() => Result | Promise<Result>) | Chunks<Result>,
  describe: (result: Result) => string = () => "",
): Chunks<Result> {
  signal.throwIfAborted();
  yield { stage: { name, state: "started", durationMs: 0, detail: "" } };
  const began = clock.monotonic();
  const elapsed = () => Math.round(clock.monotonic() - began);
  try {
    const result = yield* inStageSpan(name, work);
    yield { stage: { name, state: "done", durationMs: elapsed(), detail: describe(result) } };
    return result;
  } catch (error) {
    const detail = error instanceof ModelFailure ? error.message : "";
    yield { stage: { name, state: "failed", durationMs: elapsed(), detail } };
    throw error;
  }
}

/** Operators see the name and the duration. What a stage found stays out, because it can quote the student. */
export async function* inStageSpan<Result>(
  name: string,
  work: (() => Result | Promise<Result>) | Chunks<Result>,
): Chunks<Result> {
  const span = startSpan(`stage ${name}`);
  try {
    return typeof work === "function" ? await span.run(work) : yield* stepsIn(span, work);
  } finally {
    span.end();
  }
}
