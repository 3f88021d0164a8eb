/** Runs the embedding model. */
import { loadRuntime } from "../llama/runtime.ts";
import { normalized } from "./port.ts";

export type ModelCall = { readonly text: string } | { readonly words: readonly string[] };

export type ModelAnswer =
  | { readonly vector: Float32Array }
  | { readonly known: readonly string[] }
  | { readonly failed: "runtime" | "model"; readonly reason: string };

const [modelPath = "", threadsText, tokensText] = process.argv.slice(2);
const threads = Number(threadsText);
/** Room for the tokens that mark the beginning and the end, and one that the library keeps free. */
const tokensReserved = 3;

let stage: "runtime" | "model" = "runtime";
let loading: ReturnType<typeof load> | null = null;

process.on("message", async (call: ModelCall) => {
  const failure = (error: unknown): ModelAnswer => ({
    failed: stage,
    reason: error instanceof Error ? error.message : String(error),
  });
  process.send?.(await answer(call).catch(failure));
});

async function load() {
  const llama = await loadRuntime(threads);
  stage = "model";
  const model = await llama.loadModel({ modelPath });
  const size = Math.min(Number(tokensText), model.trainContextSize);
  const context = await model.createEmbeddingContext({ contextSize: size, batchSize: size, threads });
  return { model, context, tokensMax: size - tokensReserved };
}

async function answer(call: ModelCall): Promise<ModelAnswer> {
  loading ??= load();
  const { model, context, tokensMax } = await loading;
  if ("words" in call) {
    // A word that the model can't spell is one token too, but it doesn't come back the same.
    const isKnown = (word: string) => model.detokenize(model.tokenize(word).slice(0, 1)).trim() === word;
    return { known: call.words.filter(isKnown) };
  }
  const tokens = model.tokenize(call.text).slice(0, tokensMax);
  const { vector } = await context.getEmbeddingFor(tokens.length === 0 ? "." : tokens);
  if (vector.length === 0 || !vector.every(Number.isFinite)) throw new Error("it returns no vectors");
  return { vector: normalized(Float32Array.from(vector)) };
}
