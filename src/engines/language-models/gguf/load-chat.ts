/** Loads a chat model into as little memory as works well. Only `chat-process.ts` may import this. */
import { GgufInsights, type Llama, LlamaChat, type LlamaModel, readGgufFileInfo } from "node-llama-cpp";
import { loadRuntime } from "../../llama/runtime.ts";
import { machineMemoryBytes, memoryProblem } from "../../model-files/memory.ts";

/**
 * The larger context is for long essays. Without grouped-query attention (Phi-3, SmolLM2), it takes more memory than
 * the weights, so those models get the smaller one.
 */
const contextTokens = { large: 8_192, small: 4_096 };
const largeContextBytesMax = 1.6e9;

interface LoadOptions {
  readonly modelPath: string;
  /** Empty for none. */
  readonly adapterPath: string;
  readonly threads: number;
}

/** Throws an error whose message is for admins. */
export async function loadChat({ modelPath, adapterPath, threads }: LoadOptions): Promise<LlamaChat> {
  const llama = await loadRuntime(threads);
  try {
    const contextSize = await chooseContextSize(llama, modelPath);
    // For a processor, llama.cpp copies the weights into another layout. A mapped file would hold them a second time.
    const model = await llama.loadModel({ modelPath, useMmap: llama.gpu !== false });
    const context = await createContext(model, { contextSize, threads, adapterPath });
    // The sequence is the prompt cache: a call only reads what differs from the one before.
    return new LlamaChat({ contextSequence: context.getSequence() });
  } catch (error) {
    await llama.dispose();
    throw error;
  }
}

/** Reads only the file's header, and throws if the model won't fit. */
async function chooseContextSize(llama: Llama, modelPath: string): Promise<number> {
  const insights = await GgufInsights.from(
    await readGgufFileInfo(modelPath, { sourceType: "filesystem" }),
    llama,
  );
  const contextBytes = (contextSize: number) =>
    insights.estimateContextResourceRequirements({ contextSize, modelGpuLayers: 0, flashAttention: true })
      .cpuRam;
  const { large, small } = contextTokens;
  const wanted = contextBytes(large) <= largeContextBytesMax ? large : small;
  const contextSize = Math.min(wanted, insights.trainContextSize ?? wanted);
  const problem = memoryProblem(insights.modelSize + contextBytes(contextSize), machineMemoryBytes());
  if (problem !== null) throw new RangeError(problem);
  return contextSize;
}

async function createContext(
  model: LlamaModel,
  { adapterPath, ...options }: Omit<LoadOptions, "modelPath"> & { readonly contextSize: number },
) {
  if (adapterPath === "") return model.createContext(options);
  return model.createContext({ ...options, lora: adapterPath }).catch((cause: unknown) => {
    throw new TypeError("The adapter can't be loaded. It must have been made for exactly this model.", {
      cause,
    });
  });
}
