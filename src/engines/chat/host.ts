/** The process that talks to models: this one, the node's main process, or a tutoring server. */
import { LRUCache } from "lru-cache";
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import { looksHosted } from "./addresses.ts";
import { ggufAdapter } from "./gguf/adapter.ts";
import { getJson } from "./http.ts";
import { type OpenAiServer, openAiAdapter } from "./openai.ts";
import { type ChatPiece, type Complete, type Completion, ModelFailure } from "./port.ts";
import { queued } from "./queue.ts";

export interface FoundServer {
  /** The program that usually listens on this port. */
  readonly program: string;
  readonly url: string;
  readonly models: string[];
}

export interface ModelHost {
  /** Without a server, it uses the default model from the host's own settings. */
  complete(
    server: OpenAiServer | null,
    completion: Completion,
    signal: AbortSignal,
  ): AsyncGenerator<ChatPiece, void>;
  /** The model servers on the host's machine. Null if the host itself can't be reached. */
  find(signal: AbortSignal): Promise<FoundServer[] | null>;
  close(): Promise<void>;
}

export interface HostOptions {
  readonly clock: Clock;
  /** The default model is a GGUF file, or a model on a server of the school. */
  readonly modelFile?: string | null;
  readonly modelUrl?: string | null;
  readonly modelName?: string | null;
  /** Where to look for servers. */
  readonly ports?: Readonly<Record<number, string>>;
}

const usualPorts = {
  11434: "Ollama",
  1234: "LM Studio",
  8000: "vLLM",
  8080: "llama.cpp",
  // Lyceum has the same default port, so one of them has to move.
  8081: "llama.cpp",
};

/** Talks to models from this process. Nothing is loaded before the first call. */
export function localHost(options: HostOptions): ModelHost {
  const { clock, modelFile = null, modelUrl = null, modelName = null, ports = usualPorts } = options;
  const file = modelFile === null ? null : ggufAdapter(modelFile, clock);
  const fileAdapter = file === null ? null : queued(file.complete, { clock, parallelMax: 1 });
  const adapters = new LRUCache<string, Complete, OpenAiServer>({
    max: 8,
    memoMethod: (_key, _stale, { context }) => queued(openAiAdapter(context), { clock }),
  });
  const adapterOf = (server: OpenAiServer) => adapters.memo(JSON.stringify(server), { context: server });
  let model = modelName ?? undefined;

  async function defaultAdapter(signal: AbortSignal): Promise<Complete> {
    if (fileAdapter !== null) return fileAdapter;
    if (modelUrl === null)
      throw new ModelFailure("down", "Set model-url or model-file on the tutoring server.");
    model ??= (await chatModelsAt(modelUrl, signal)).find((name) => !looksHosted(modelUrl, name));
    if (model === undefined) throw new ModelFailure("down", `${modelUrl} has no chat model.`);
    return adapterOf({ url: modelUrl, model, key: null });
  }

  return {
    async *complete(server, completion, signal) {
      yield* (server === null ? await defaultAdapter(signal) : adapterOf(server))(completion, signal);
    },
    async find(signal) {
      const tries = Object.entries(ports).map(async ([port, program]) => {
        const url = `http://127.0.0.1:${port}/v1`;
        return { program, url, models: await chatModelsAt(url, signal) };
      });
      return (await Promise.allSettled(tries)).flatMap((each) =>
        each.status === "fulfilled" ? each.value : [],
      );
    },
    close: async () => file?.close(),
  };
}

/** Ollama without models says null. */
const modelList = z.object({ data: z.array(z.object({ id: z.string().max(200) })).nullable() });

async function chatModelsAt(url: string, signal: AbortSignal): Promise<string[]> {
  const { data } = await getJson(`${url}/models`, modelList, { headers: {}, signal, timeoutMs: 5_000 });
  const names = (data ?? []).map(({ id }) => id);
  return names.filter((name) => !/embed|minilm|rerank|whisper|\bbge-/i.test(name)).slice(0, 50);
}
