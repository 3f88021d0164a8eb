/** The process that talks to models: this one, the node's main process, or a tutoring server. */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import type { LocalModelFiles, ModelFiles } from "../model-files/port.ts";
import { looksHosted } from "./addresses.ts";
import { type GgufPaths, ggufRunner } from "./gguf/adapter.ts";
import { fileFingerprint } from "./gguf/fingerprint.ts";
import { listChatModels } from "./model-list.ts";
import {
  type ChatChunk,
  type Complete,
  type Completion,
  contextTokensDefault,
  ModelFailure,
} from "./port.ts";
import type { ChatServer } from "./providers.ts";
import { createQueue } from "./queue.ts";
import { serverAdapter } from "./server-adapter.ts";
import { askWindow } from "./window.ts";

/** A model among the host's model files, with a LoRA adapter or without. Both are named by their checksums. */
export interface StoredModel {
  readonly file: string;
  readonly adapter: string | null;
}

/** Null is the default model from the host's own settings. */
export type ChatTarget = ChatServer | StoredModel | null;

export interface FoundServer {
  /** The program that usually listens on this port. */
  readonly program: string;
  readonly url: string;
  readonly models: string[];
}

export interface ModelHost {
  complete(target: ChatTarget, completion: Completion, signal: AbortSignal): AsyncGenerator<ChatChunk, void>;
  /** The model servers on the host's machine. Null if the host itself can't be reached. */
  find(signal: AbortSignal): Promise<FoundServer[] | null>;
  /** Changes when the default model does, even if it keeps its name. Null if that can't be found out now. */
  fingerprint(): Promise<string | null>;
  /** The model's window, if its server says. Call the model first, so that it's loaded. */
  window(target: ChatTarget, signal: AbortSignal): Promise<number | null>;
  /** The model files on the host's machine. */
  readonly files: ModelFiles;
  close(): Promise<void>;
}

export interface HostOptions {
  readonly clock: Clock;
  /** The caller closes them. */
  readonly files: LocalModelFiles;
  /** The default model is a GGUF file, or a model on a server of the school. */
  readonly modelFile?: string | null;
  readonly modelAdapter?: string | null;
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
  // llama.cpp's default port, 8080, is also Lyceum's, so it may have been moved to the next one.
  8081: "llama.cpp",
};

/** Talks to models from this process. Nothing is loaded before the first call. */
export function localHost(options: HostOptions): ModelHost {
  const {
    clock,
    files,
    modelFile = null,
    modelAdapter = null,
    modelUrl = null,
    ports = usualPorts,
  } = options;
  const runner = ggufRunner(clock);
  files.onRemoved(runner.unload);
  // One queue for all files, so that only one model is in memory.
  const fileQueue = createQueue({ clock, parallelMax: 1 });
  const onFile = (paths: GgufPaths) => fileQueue(runner.adapter(paths));
  const adapters = new LRUCache<string, Complete, ChatServer>({
    max: 8,
    memoMethod: (_key, _stale, { context }) => createQueue({ clock })(serverAdapter(context)),
  });
  const onServer = (server: ChatServer) => adapters.memo(JSON.stringify(server), { context: server });
  let lastFingerprint: string | null = null;
  let model = options.modelName ?? undefined;

  async function defaultServer(signal: AbortSignal): Promise<ChatServer> {
    if (modelUrl === null)
      throw new ModelFailure(
        "down",
        "The tutoring server has no model of its own. Download one, or set model-url there.",
      );
    model ??= (await modelNamesAt(modelUrl, signal)).find((name) => !looksHosted(modelUrl, name));
    if (model === undefined) throw new ModelFailure("down", `${modelUrl} has no chat model.`);
    return { url: modelUrl, model, key: null };
  }

  function storedPath(sha256: string): string {
    const path = files.pathOf(sha256);
    if (path === null) throw new ModelFailure("down", "This machine is still downloading the model.");
    return path;
  }

  async function adapterFor(target: ChatTarget, signal: AbortSignal): Promise<Complete> {
    if (target === null)
      return modelFile === null
        ? onServer(await defaultServer(signal))
        : onFile({ model: modelFile, adapter: modelAdapter });
    if ("url" in target) return onServer(target);
    return onFile({ model: storedPath(target.file), adapter: target.adapter && storedPath(target.adapter) });
  }

  async function fingerprint(): Promise<string> {
    if (modelFile === null) return JSON.stringify(await defaultServer(new AbortController().signal));
    const found = await fileFingerprint(modelAdapter === null ? [modelFile] : [modelFile, modelAdapter]);
    // Otherwise the test of a replaced file would run on the old one, which is still in memory.
    if (found !== (lastFingerprint ?? found)) runner.unload(modelFile);
    lastFingerprint = found;
    return found;
  }

  return {
    files,
    async *complete(target, completion, signal) {
      yield* (await adapterFor(target, signal))(completion, signal);
    },
    async find(signal) {
      const tries = Object.entries(ports).map(async ([port, program]) => {
        const url = `http://127.0.0.1:${port}/v1`;
        return { program, url, models: (await modelNamesAt(url, signal)).slice(0, 50) };
      });
      return (await Promise.allSettled(tries)).flatMap((each) =>
        each.status === "fulfilled" ? each.value : [],
      );
    },
    async window(target, signal) {
      if (target === null ? modelFile !== null : "file" in target) return contextTokensDefault;
      const server = target ?? (await defaultServer(signal).catch(() => null));
      return server !== null && "url" in server ? askWindow(server, signal) : null;
    },
    fingerprint: () => fingerprint().catch(() => null),
    close: runner.close,
  };
}

async function modelNamesAt(url: string, signal: AbortSignal): Promise<string[]> {
  return (await listChatModels({ url, key: null }, signal)).map(({ name }) => name);
}
