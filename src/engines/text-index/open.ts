/**
 * Runs the index in two threads, which start when they are needed. One changes the file and one searches, so that
 * neither blocks the node. A search that takes too long is stopped together with its thread. A broken file is deleted
 * and has to be rebuilt; so does a file that someone has deleted. A full disk does no harm: searches still work, and
 * everything else waits.
 */

import { join } from "node:path";
import { type Clock, systemClock } from "#base/clock.ts";
import { createThread, ThreadEnded } from "#base/workers/thread.ts";
import { currentCaller } from "../caller.ts";
import { Unavailable } from "../errors.ts";
import { createLimiter } from "../limiter.ts";
import { indexFileName, isIndexFileWhole, removeIndexFile } from "./index-file.ts";
import type { IndexReader } from "./index-reader.ts";
import type { IndexWriter } from "./index-writer.ts";
import type { TextIndex } from "./port.ts";
import type { IndexError, IndexFunctions, ThreadTask } from "./thread.ts";

export interface TextIndexOptions {
  readonly folder: string;
  readonly clock?: Clock;
  /** How long one search may take. */
  readonly questionMsMax?: number;
}

const questionsWaitingMax = 400;
const loadStepsMax = 150;

type Calls = Readonly<Record<string, (...values: never[]) => unknown>>;
type Far<Side extends Calls> = <Name extends keyof Side & string>(
  name: Name,
  ...values: Parameters<Side[Name]>
) => Promise<ReturnType<Side[Name]>>;

/** Opens the index of a folder at the first call. */
export function openTextIndex(options: TextIndexOptions): TextIndex {
  const { folder, clock = systemClock, questionMsMax = 3_000 } = options;
  const file = join(folder, indexFileName);
  const waiting = new Set<() => void>();
  const listeners = new Set<() => void>();
  let knownPosition = -1;
  const limiter = createLimiter({
    atOnceMax: 1,
    waitingMax: questionsWaitingMax,
    busy: "Too many people are searching right now. Try again in a moment.",
  });
  let throwingAway: Promise<void> | null = null;
  let timesThrownAway = 0;
  let isSearching = false;
  let closed = false;

  const writer = indexThread<IndexWriter>({ file, does: "writes" });
  const reader = indexThread<IndexReader>({ file, does: "reads" });
  const write: Far<IndexWriter> = async (name, ...values) => guarded(() => writer.call(name, values));
  const change: Far<IndexWriter> = async (name, ...values) => {
    const result = await write(name, ...values);
    for (const listener of listeners) listener();
    return result;
  };

  /**
   * If a search is not answered in time, its thread is stopped. The next search starts a new one. Each waits for its turn
   * here, so that only the slow one is stopped.
   */
  const ask: Far<IndexReader> = async (name, ...values) => {
    const before = timesThrownAway;
    return limiter.take(currentCaller(), async () => {
      // The index is empty until it has been rebuilt, so a search that was waiting would wrongly find nothing.
      if (timesThrownAway !== before) throw beingBuiltAgain();
      isSearching = true;
      return guarded(() => answer(name, values)).finally(() => {
        isSearching = false;
      });
    });
  };

  async function answer<Name extends keyof IndexReader & string>(
    name: Name,
    values: Parameters<IndexReader[Name]>,
  ): Promise<ReturnType<IndexReader[Name]>> {
    if (!reader.isRunning()) {
      // Only the writer creates the file, or deletes one that is not an index.
      await writer.call("status", []);
      // Warm up the thread before the time limit starts, or a busy machine would stop each new thread before its first answer.
      await reader.call("progress", [[]]);
    }
    let cancel = () => {};
    const tooLong = new Promise<never>((_resolve, reject) => {
      cancel = clock.after(questionMsMax, () => {
        reject(
          new Unavailable("This search took too long. Use fewer or rarer words.", { retryAfterMs: 2_000 }),
        );
        void reader.end();
      });
    });
    try {
      return await Promise.race([reader.call(name, values), tooLong]);
    } finally {
      cancel();
    }
  }

  async function guarded<T>(work: () => Promise<T>): Promise<T> {
    if (closed) throw new Unavailable("This node is stopping. Try again in a moment.");
    // A new thread would open the file that is about to be deleted.
    if (throwingAway !== null) throw beingBuiltAgain();
    try {
      // The threads would continue with a file that no one else can open any longer.
      if (writer.hasAnswered() && !isIndexFileWhole(file))
        throw new BrokenFile("the file of the index was deleted");
      return await work();
    } catch (error) {
      if (!(error instanceof BrokenFile)) throw error;
      throwingAway ??= throwAway().finally(() => {
        throwingAway = null;
      });
      await throwingAway;
      throw beingBuiltAgain(error);
    }
  }

  async function throwAway(): Promise<void> {
    timesThrownAway += 1;
    await Promise.all([reader.end(), writer.end()]);
    reached(-1);
    removeIndexFile(file);
  }

  function reached(position: number): void {
    knownPosition = position;
    for (const each of waiting) each();
  }

  return {
    get knownPosition() {
      return knownPosition;
    },
    async position(version) {
      const position = await write("position", version);
      if (position < 0) reached(-1);
      else if (position > knownPosition) reached(position);
      return position;
    },
    hasSeen(position) {
      if (knownPosition >= 0 && position > knownPosition) reached(position);
    },
    async startOver(version) {
      reached(-1);
      await write("startOver", version);
    },
    async apply(changes, upTo) {
      await change("apply", changes, upTo);
      if (upTo !== null) reached(upTo);
    },
    reaches: (position, msMax) =>
      new Promise((resolve) => {
        const settle = (outcome: boolean) => {
          waiting.delete(look);
          cancel();
          resolve(outcome);
        };
        const look = () => {
          if (knownPosition >= position) settle(true);
        };
        const cancel = clock.after(msMax, () => settle(false));
        waiting.add(look);
        look();
      }),
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    search: (question) => ask("search", question),
    sources: (question) => ask("sources", question),
    rank: (question) => whenLoaded(() => ask("rank", question)),
    unknownWords: (words, sources) => whenLoaded(() => ask("unknownWords", words, sources)),
    entries: (source, range) => ask("entries", source, range),
    neighbors: (entry) => ask("neighbors", entry),
    progress: (sources) => ask("progress", sources),
    textsToEmbed: (modelId, limit) => write("textsToEmbed", modelId, limit),
    addVectors: (modelId, vectors) => write("addVectors", modelId, vectors),
    excerpts: (entryIds, words) => ask("excerpts", entryIds, words),
    corrections: (words) => ask("corrections", words),
    nextFile: (now, queue = "waiting") => write("nextFile", now, queue),
    beginFile: (queued) => write("beginFile", queued),
    copyFile: (queued) => change("copyFile", queued),
    addFileEntries: (queued, entries) => change("addFileEntries", queued, entries),
    settleFile: (queued, outcome) => change("settleFile", queued, outcome),
    status: () => write("status"),
    async close() {
      if (closed) return;
      closed = true;
      await throwingAway;
      try {
        // A running search is stopped, so that the node doesn't have to wait for it.
        await (isSearching ? reader.end() : reader.close());
        await writer.close();
      } catch (error) {
        // The index can be rebuilt, so this delays no stop. The next start continues without the broken file.
        if (error instanceof BrokenFile) await throwAway();
        else if (!(error instanceof Unavailable)) throw error;
      } finally {
        await Promise.all([reader.end(), writer.end()]);
      }
    },
  };
}

/** A large course is loaded in steps, and other searches have their turn in between. */
async function whenLoaded<Answer>(step: () => Promise<Answer | null>): Promise<Answer> {
  for (let steps = 0; steps < loadStepsMax; steps++) {
    const answer = await step();
    if (answer !== null) return answer;
  }
  throw new Unavailable("There is too much to search at once. Search in one course, or try again.");
}

class BrokenFile extends Error {}

function beingBuiltAgain(cause?: BrokenFile): Unavailable {
  return new Unavailable("The search index was damaged and is being rebuilt.", { cause });
}

function failed(error: IndexError | ThreadEnded): Error {
  if (error instanceof ThreadEnded)
    return error.cause ? error : new Unavailable("The search was stopped. Try again.", { retryAfterMs: 500 });
  if (error.failure === "broken") return new BrokenFile(error.message);
  const cause = new Error(`the search index failed: ${error.message}`);
  if (!error.failure) return cause;
  return new Unavailable("Search isn't available right now. Try again in a moment.", {
    retryAfterMs: 5_000,
    cause,
  });
}

/** A thread that has answered has opened its file. */
function indexThread<Side extends Calls>(task: ThreadTask) {
  const thread = createThread<IndexFunctions>(new URL("./thread.ts", import.meta.url));
  const run = (name: string, values: readonly unknown[]) =>
    thread.call("run", task, name, values).catch((error) => {
      throw failed(error);
    });
  return {
    ...thread,
    call: <Name extends keyof Side & string>(name: Name, values: Parameters<Side[Name]>) =>
      run(name, values) as Promise<ReturnType<Side[Name]>>,
    /** Closes the file. The thread can then serve another index. */
    async close(): Promise<void> {
      if (thread.isRunning()) await run("close", []);
      await thread.release();
    },
  };
}
