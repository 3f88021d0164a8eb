import type { Pieces } from "./pieces.ts";
import type { StageName } from "./stage-names.ts";
import type { Tools } from "./tools.ts";

/** Runs a stage and reports its start, its end and its duration. Errors are reported and thrown again. */
export async function* traced<Result>(
  { clock, signal }: Pick<Tools, "clock" | "signal">,
  name: StageName,
  work: () => Result | Promise<Result>,
  describe: (result: Result) => string = () => "",
): Pieces<Result> {
  signal.throwIfAborted();
  yield { stage: { name, state: "started", durationMs: 0, detail: "" } };
  const began = clock.monotonic();
  const elapsed = () => Math.round(clock.monotonic() - began);
  try {
    const result = await work();
    yield { stage: { name, state: "done", durationMs: elapsed(), detail: describe(result) } };
    return result;
  } catch (error) {
    yield { stage: { name, state: "failed", durationMs: elapsed(), detail: "" } };
    throw error;
  }
}
