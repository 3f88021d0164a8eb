import { ModelFailure } from "#engines/chat/port.ts";
import type { Pieces } from "./pieces.ts";
import type { StageName } from "./stage-names.ts";
import type { Tools } from "./tools.ts";

/**
 * Runs a stage and reports its start, its end and its duration. Errors are reported and thrown again. `work` is a
 * function, or the pieces of a stage that streams.
 */
export async function* traced<Result>(
  { clock, signal }: Pick<Tools, "clock" | "signal">,
  name: StageName,
  work: (() => Result | Promise<Result>) | Pieces<Result>,
  describe: (result: Result) => string = () => "",
): Pieces<Result> {
  signal.throwIfAborted();
  yield { stage: { name, state: "started", durationMs: 0, detail: "" } };
  const began = clock.monotonic();
  const elapsed = () => Math.round(clock.monotonic() - began);
  try {
    const result = typeof work === "function" ? await work() : yield* work;
    yield { stage: { name, state: "done", durationMs: elapsed(), detail: describe(result) } };
    return result;
  } catch (error) {
    const detail = error instanceof ModelFailure ? error.message : "";
    yield { stage: { name, state: "failed", durationMs: elapsed(), detail } };
    throw error;
  }
}
