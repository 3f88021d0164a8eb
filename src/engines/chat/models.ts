/** The service behind the slice `models`: chat and web search with time limits, and a memory of what is down. */
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import type { WebSearch } from "../web-search/port.ts";
import { type SearchServer, searchAdapter } from "../web-search/search.ts";
import { Breaker } from "./breaker.ts";
import { guarded } from "./guard.ts";
import type { ModelHost } from "./host.ts";
import type { OpenAiServer } from "./openai.ts";
import type { Complete } from "./port.ts";

export interface Models extends Pick<ModelHost, "find"> {
  /** The name of the model in the node's settings, which is used until an admin chooses one. */
  readonly defaultName: string | null;
  /** Null for the default model. */
  chat(server: OpenAiServer | null, firstPieceMs: number): Complete;
  search(server: SearchServer): WebSearch;
  /** Whether calls fail immediately, because the server has just failed. */
  isDown(server: OpenAiServer | SearchServer | null): boolean;
  /** Lets the next call try the server, for an admin's test. */
  forgetFailures(server: OpenAiServer | SearchServer | null): void;
  /** For the node's helper processes. */
  readonly host: ModelHost;
}

/** `onOutage` is called when a server that worked stops working. */
export function createModels(
  host: ModelHost,
  {
    clock,
    defaultName = null,
    onOutage,
  }: { clock: Clock; defaultName?: string | null; onOutage?: (server: string, problem: string) => void },
): Models {
  const breakers = new LRUCache<string, Breaker, string>({
    max: 16,
    memoMethod: (_key, _stale, { context }) =>
      new Breaker(clock, ({ message }) => onOutage?.(context, message)),
  });
  const breakerOf = (server: OpenAiServer | SearchServer | null) =>
    breakers.memo(JSON.stringify(server), { context: server?.url ?? defaultName ?? "" });
  return {
    defaultName,
    host,
    find: (signal) => host.find(signal),
    chat: (server, firstPieceMs) =>
      guarded((completion, signal) => host.complete(server, completion, signal), {
        clock,
        breaker: breakerOf(server),
        firstPieceMs,
      }),
    search: (server) => async (query, signal) => {
      const breaker = breakerOf(server);
      const leave = breaker.enter();
      try {
        const results = await searchAdapter(server)(query, signal);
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
