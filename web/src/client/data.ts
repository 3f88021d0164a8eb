/** Hooks for reads and commands. Reads are cached, and load again when their answer changes. */

import {
  infiniteQueryOptions,
  QueryClient,
  type QueryKey,
  skipToken,
  type UseQueryOptions,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from "@tanstack/react-query";
import { useRef, useState } from "react";
import type { Reader } from "../app/head-start/head-start.ts";
import { takeAnswer } from "../app/head-start/run.ts";
import { CallError, command, fetchingWith, isDenied, isRefusal, readAnswer } from "./client.ts";
import type {
  CommandInput,
  CommandName,
  CommandOutput,
  PagedName,
  ReadInput,
  ReadName,
  ReadOutput,
} from "./contract.ts";
import { isHeld } from "./live/editing.ts";
import { LiveQueries, unknownDigest } from "./live/live-queries.ts";
import type { TopicListener } from "./live/topics.ts";
import { askIfSignedOut } from "./session.ts";

const freshMs = 15_000;
/** After a read has failed for good, the page still asks again, so that it recovers when the school does. */
const askAgainMs = 10_000;

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: freshMs,
      networkMode: "always",
      // Each call already retries.
      retry: false,
      refetchOnWindowFocus: ({ state }) => !isHeld(state.data),
      refetchInterval: ({ state }) => isAway(state.error) && askAgainMs,
    },
  },
});

function isAway(error: unknown): boolean {
  return error instanceof CallError && error.isPassing;
}

const liveQueries = new LiveQueries(queryClient);

/**
 * Resolves when the page shows all changes so far. `useCommand` calls it. It updates open forms too, so only call it
 * after something that people did themselves.
 */
export function refresh(): Promise<void> {
  return liveQueries.refresh();
}

/** Follows a topic such as `chat.room/ID`, until the returned function is called. */
export function listenTo(topic: string, listener: TopicListener): () => void {
  return liveQueries.listen(topic, listener);
}

/** Loads everything again with a new session. */
export function refreshSession(): Promise<void> {
  liveQueries.reconnect();
  return queryClient.invalidateQueries();
}

async function load<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name>,
  { queryKey, signal }: { readonly queryKey: QueryKey; readonly signal: AbortSignal },
): Promise<ReadOutput<Name>> {
  function answered(digest: string): void {
    if (!signal.aborted) liveQueries.answered(queryKey, { read: name, input, digest });
  }
  const read = () => readAnswer(name, input, signal);
  const sent = liveQueries.takeSent(queryKey, (input as { readonly cursor?: unknown }).cursor);
  try {
    // An answer that the node sent along with a live update also goes through `read`, so that it's saved for use offline.
    const { output, digest } = await (takeAnswer(name, input) ??
      (sent === undefined ? read() : fetchingWith(async () => sent, read)));
    // Heavy reads have no digest, and the node then refuses to watch them.
    answered(digest ?? unknownDigest);
    return output;
  } catch (error) {
    if (isDenied(error)) answered(unknownDigest);
    askIfSignedOut(error);
    throw error;
  }
}

interface ReadOptions {
  readonly enabled?: boolean;
  /** False if other people's changes must not move the page. */
  readonly live?: boolean;
}

/** A read as a query, for `useQueries`. */
export function readQuery<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name> | null,
  { enabled = true, live = true }: ReadOptions = {},
): UseQueryOptions<ReadOutput<Name>> {
  return {
    queryKey: [name, input],
    queryFn: input === null ? skipToken : (context) => load(name, input, context),
    enabled: enabled && input !== null,
    meta: { live },
  };
}

/** Reads nothing while `input` is null, such as until an id is known. */
export function useRead<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name> | null,
  options?: ReadOptions,
): UseQueryResult<ReadOutput<Name>> {
  return useQuery(readQuery(name, input, options));
}

/** A list that loads page by page. */
export function usePages<Name extends PagedName>(
  name: Name,
  input: Omit<ReadInput<Name>, "cursor">,
  { enabled = true, live = true }: ReadOptions = {},
) {
  return useInfiniteQuery({ ...pagesQuery(name, input), enabled, meta: { live } });
}

function pagesQuery<Name extends PagedName>(name: Name, input: Omit<ReadInput<Name>, "cursor">) {
  return infiniteQueryOptions({
    queryKey: [name, input, "pages"],
    queryFn: async ({ pageParam, queryKey, signal }): Promise<ReadOutput<Name>> =>
      (liveQueries.unchangedPage(queryKey, pageParam) as ReadOutput<Name> | undefined) ??
      load(name, { ...input, ...(pageParam === null ? {} : { cursor: pageParam }) } as ReadInput<Name>, {
        queryKey,
        signal,
      }),
    meta: { live: true },
    initialPageParam: null as string | null,
    getNextPageParam: (page) => (page as { nextCursor: string | null }).nextCursor,
  });
}

/** Loads reads into the cache before a component asks for them. */
export const cacheReader: Reader = {
  read: (name, input) => queryClient.fetchQuery(readQuery(name, input)),
  pages: (name, input) => queryClient.fetchInfiniteQuery(pagesQuery(name, input)),
};

/**
 * Like `cacheReader`, for a page that may be opened next. It doesn't reload what the current page shows, because a form may
 * depend on that.
 */
export const readerAhead: Reader = {
  read: (name, input) => shownOr([name, input], () => cacheReader.read(name, input)),
  pages: (name, input) => shownOr([name, input, "pages"], () => cacheReader.pages(name, input)),
};

function shownOr<Output>(queryKey: QueryKey, read: () => Promise<Output>): Promise<Output> {
  const shown = queryClient.getQueryCache().find<Output>({ queryKey, type: "active" })?.state.data;
  return shown === undefined ? read() : Promise.resolve(shown);
}

interface CommandOptions {
  /**
   * Skips the refresh after the command, for pages too large for that. The page must show the command's output itself, and live
   * updates bring the rest.
   */
  readonly showsOutput?: boolean;
}

/** Runs a command, and resolves when the page shows its effect. */
export async function runCommand<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  key: string = crypto.randomUUID(),
  { showsOutput = false }: CommandOptions = {},
): Promise<CommandOutput<Name>> {
  try {
    const output = await command(name, input, key);
    await (showsOutput ? queryClient.invalidateQueries({ type: "inactive" }) : refresh());
    return output;
  } catch (failure) {
    askIfSignedOut(failure);
    throw failure;
  }
}

export interface CommandRunner<Name extends CommandName> {
  /** Throws if the call fails, and also sets `error`. */
  readonly run: (input: CommandInput<Name>, key?: string) => Promise<CommandOutput<Name>>;
  readonly isPending: boolean;
  readonly error: unknown;
}

/** If people press again with the same input after an unknown outcome, the command still runs only once. */
export function useCommand<Name extends CommandName>(
  name: Name,
  options?: CommandOptions,
): CommandRunner<Name> {
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const unknown = useRef<{ readonly input: string; readonly key: string } | null>(null);

  async function run(input: CommandInput<Name>, key?: string): Promise<CommandOutput<Name>> {
    const summary = JSON.stringify(input);
    const kept = unknown.current?.input === summary ? unknown.current.key : null;
    const used = key ?? kept ?? crypto.randomUUID();
    setPending(true);
    setError(null);
    try {
      const output = await runCommand(name, input, used, options);
      unknown.current = null;
      return output;
    } catch (failure) {
      unknown.current = isRefusal(failure) ? null : { input: summary, key: used };
      setError(failure);
      throw failure;
    } finally {
      setPending(false);
    }
  }
  return { run, isPending, error };
}
