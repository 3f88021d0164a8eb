/** The other end of `start-model.ts`, inside the model's process. */
import type { LlamaModel } from "node-llama-cpp";
import { loadRuntime } from "./runtime.ts";
import type { Failure } from "./start-model.ts";

type ContextOptions = Readonly<Record<"contextSize" | "batchSize" | "threads", number>>;

/** Loads the model at the first call. `prepare` returns the function that answers calls. */
export function serveModel<Call, Answer>(
  prepare: (model: LlamaModel, options: ContextOptions) => Promise<(call: Call) => Promise<Answer>>,
): void {
  const [modelPath = "", threadsText, tokensText] = process.argv.slice(2);
  const threads = Number(threadsText);
  let stage: Failure["failed"] = "runtime";
  let loading: ReturnType<typeof prepare> | null = null;

  async function load() {
    const llama = await loadRuntime(threads);
    stage = "model";
    const model = await llama.loadModel({ modelPath });
    const size = Math.min(Number(tokensText), model.trainContextSize);
    return prepare(model, { contextSize: size, batchSize: size, threads });
  }

  const failure = (error: unknown): Failure => ({
    failed: stage,
    reason: error instanceof Error ? error.message : String(error),
  });
  process.on("message", async (call: Call) => {
    loading ??= load();
    process.send?.(await loading.then((answer) => answer(call)).catch(failure));
  });
}
