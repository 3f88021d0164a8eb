/** The service behind the slice `language-models`: chat and web search with time limits, and a memory of what is down. */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import type { LocalModelFiles } from "../model-files/port.ts";
import type { WebSearch } from "../web-search/port.ts";
import { type SearchServer, searchAdapter } from "../web-search/search.ts";
import { Breaker } from "./breaker.ts";
import { guarded } from "./guard.ts";
import type { ChatTarget, ModelHost } from "./host.ts";
import { listChatModels } from "./model-list.ts";
import { counted, observed } from "./observed.ts";
import type { Complete } from "./port.ts";

export interface Models extends Pick<ModelHost, "find"> {
  /** The name of the model in the node's settings, which is used until an admin chooses one. */
  readonly defaultName: string | null;
  chat(target: ChatTarget, firstChunkMs: number): Complete;
  search(server: SearchServer): WebSearch;
  /** Whether calls fail immediately, because the server has just failed. */
  isDown(server: ChatTarget | SearchServer): boolean;
  /** Lets the next call try the server, for an admin's test. */
  forgetFailures(server: ChatTarget | SearchServer): void;
  readonly listChatModels: typeof listChatModels;
  /** Where chat models run. Its files are `nodeFiles`, unless there is a tutoring server. */
  readonly host: ModelHost;
  /** The model files on this node. */
  readonly nodeFiles: LocalModelFiles;
}

interface ModelsOptions {
  readonly clock: Clock;
  readonly nodeFiles: LocalModelFiles;
  readonly defaultName?: string | null;
  /** Called when a server that worked stops working. */
  readonly onOutage?: (server: string, problem: string) => void;
}

/** The service on top of a host. */
export function createModels(
  host: ModelHost,
  { clock, nodeFiles, defaultName = null, onOutage }: ModelsOptions,
): Models {
  const breakers = new LRUCache<string, Breaker, string>({
    max: 16,
    memoMethod: (_key, _stale, { context }) =>
      new Breaker(clock, ({ message }) => onOutage?.(context, message)),
  });
  const breakerOf = (server: ChatTarget | SearchServer) =>
    breakers.memo(JSON.stringify(server), {
      context: server === null ? (defaultName ?? "") : "url" in server ? server.url : server.file,
    });
  return {
    defaultName,
    host,
    nodeFiles,
    listChatModels,
    find: (signal) => host.find(signal),
    chat: (server, firstChunkMs) =>
      observed(
        guarded((completion, signal) => host.complete(server, completion, signal), {
          clock,
          breaker: breakerOf(server),
          firstChunkMs,
        }),
        clock,
        server === null ? (defaultName ?? "default") : "url" in server ? server.model : "downloaded",
      ),
    search: (server) => async (query, signal) => {
      const breaker = breakerOf(server);
      const leave = breaker.enter();
      try {
        const results = await counted("web_search", signal, searchAdapter(server)(query, signal));
        breaker.succeeded();
        leave(null);
        return results;
      } catch (error) {
        leave(error);
        throw error;
      }
    },
    isDown: (server) => breakerOf(server).failure !== null,
    forgetFailures: (server) => breakerOf(server).succeeded(),
  };
}
