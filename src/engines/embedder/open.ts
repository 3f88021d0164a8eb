/**
 * Runs an embedding model in a process that starts when it's needed and ends when it's idle, or on a server. Texts go
 * there one by one, so a question waits for at most one passage. After a failure, it rests for a while and then tries again.
 */

import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import { LRUCache } from "lru-cache";
import { type Clock, systemClock } from "#base/clock.ts";
import { currentCaller } from "../caller.ts";
import { FairQueue } from "../fair-queue.ts";
import { startModel } from "../llama/start-model.ts";
import type { ModelCall, Outcome, RunningModel } from "./model-process.ts";
import { type Embedder, type EmbeddingModel, type EmbeddingUse, embeddingUses } from "./port.ts";
import { watchForChange } from "./same-model.ts";
import { connectToServer } from "./server.ts";
import type { ModelSource } from "./source.ts";

export interface EmbedderOptions {
  readonly clock?: Clock;
  /** Default: half of the cores, up to 4. */
  readonly threads?: number | null;
  /** Called once for each new problem. */
  readonly onProblem?: (problem: string) => void;
}

/**
 * How long the idle process keeps running after each kind of use. People who have asked once often ask again, and a start takes
 * about a second.
 */
export const idleMs = { question: 600_000, passage: 600_000, index: 10_000 } as const;
export const restMs = 300_000;
/** A server is often back soon, and trying it costs nothing. */
const serverRestMs = 15_000;
/** How many texts can wait, for each kind of use. One caller can have half of them. */
const waitingMax = 4_000;
/** How long a text waits for the model. Under heavy load, a quick answer by keyword search alone is better than a late one. */
const waitMsMax = 15_000;
/** A running model that needs longer for one text is frozen or overloaded. */
const stalledAfterMs = 5_000;
const cachedMax = 4_000;
/** More characters per token than any real text has, so that cutting a text by this estimate before it's sent loses nothing. */
const charactersPerToken = 12;
const program = new URL("./model-process.ts", import.meta.url);

interface Task {
  readonly call: ModelCall;
  readonly use: EmbeddingUse;
  readonly askedAt: number;
  readonly resolve: (outcome: Outcome | null) => void;
}

/** Nothing is read or started before the first call. */
export function openEmbedder(source: ModelSource, options: EmbedderOptions = {}): Embedder {
  const { clock = systemClock, onProblem } = options;
  const name = "url" in source ? source.model : (source.name ?? basename(source.path, ".gguf"));
  const newQueue = () => new FairQueue<Task>(waitingMax);
  const waiting = { question: newQueue(), passage: newQueue(), index: newQueue() };
  const cache = new LRUCache<string, Promise<Outcome | null>>({ max: cachedMax });
  const watched = watchForChange(clock);
  let identified: Promise<EmbeddingModel | null> | null = null;
  let failure: { readonly problem: string; readonly retryAt: number } | null = null;
  let running: RunningModel | null = null;
  let isWorking = false;
  let isStalled = false;
  let isClosed = false;
  let neededUntil = 0;
  let cancelEnd = () => {};

  const isResting = () => isClosed || (failure !== null && clock.monotonic() < failure.retryAt);

  function fail(problem: string): null {
    if (problem !== failure?.problem) onProblem?.(problem);
    failure = { problem, retryAt: clock.monotonic() + ("url" in source ? serverRestMs : restMs) };
    // Identify the model again next time, because the admin may fix the problem by replacing the file.
    identified = null;
    return null;
  }

  async function identify(): Promise<EmbeddingModel | null> {
    const { gate, isEnglishOnly, passagePrefix } = source;
    if ("url" in source) return { id: `${source.url} ${name} ${passagePrefix}`, name, gate, isEnglishOnly };
    const sha256 = await checksumOf(source.path).catch(() => null);
    if (sha256 === null) return fail(`${source.path} can't be read. Check the setting embedding-model.`);
    if (sha256 !== (source.sha256 ?? sha256)) return fail(`${source.path} is damaged. Install Lyceum again.`);
    return { id: `${sha256}${passagePrefix}`, name, gate, isEnglishOnly };
  }

  async function model(): Promise<EmbeddingModel | null> {
    if (isResting()) return null;
    identified ??= identify();
    return identified;
  }

  async function end(): Promise<void> {
    const ending = running;
    running = null;
    cache.clear();
    await ending?.end();
  }

  async function run(call: ModelCall, isRetry = false): Promise<Outcome | null> {
    if (isResting()) return null;
    running ??=
      "url" in source ? watched(connectToServer(source)) : startModel(program, source, { ...options, clock });
    const outcome = await running.call(call);
    if (!("problem" in outcome)) {
      failure = null;
      return outcome;
    }
    await end();
    return outcome.isCrash && !isRetry ? run(call, true) : fail(outcome.problem);
  }

  /** While the model is stalled, people go on without it. Only work in the background keeps waiting. */
  async function runWatched(task: Task): Promise<Outcome | null> {
    const cancel = clock.after(running === null ? waitMsMax : stalledAfterMs, () => {
      isStalled = true;
      for (const { use, resolve } of [task, ...waiting.question.clear(), ...waiting.passage.clear()])
        if (use !== "index") resolve(null);
    });
    const outcome = await run(task.call).catch((error) => fail(`The model can't start (${error}).`));
    cancel();
    isStalled = false;
    return outcome;
  }

  async function work(): Promise<void> {
    const next = () => embeddingUses.reduce<Task | null>((task, use) => task ?? waiting[use].shift(), null);
    isWorking = true;
    cancelEnd();
    for (let task = next(); task !== null; task = next()) {
      const isLate = task.use !== "index" && clock.monotonic() - task.askedAt > waitMsMax;
      task.resolve(isLate ? null : await runWatched(task));
      neededUntil = Math.max(neededUntil, clock.monotonic() + idleMs[task.use]);
    }
    cancelEnd = clock.after(neededUntil - clock.monotonic(), () => void end());
    isWorking = false;
  }

  function ask(call: ModelCall, use: EmbeddingUse): Promise<Outcome | null> {
    if (isStalled && use !== "index") return Promise.resolve(null);
    return new Promise((resolve) => {
      waiting[use].push(currentCaller(), { call, use, askedAt: clock.monotonic(), resolve })?.resolve(null);
      if (!isWorking) void work();
    });
  }

  async function vectorOf(given: string, use: EmbeddingUse): Promise<Float32Array | null> {
    const prefix = use === "question" ? source.questionPrefix : source.passagePrefix;
    const text = `${prefix.trim()} ${given.slice(0, source.tokensMax * charactersPerToken)}`
      .trim()
      .toWellFormed();
    const asked = cache.get(text) ?? ask({ text }, use);
    if (use !== "index") cache.set(text, asked);
    const outcome = await asked;
    if (outcome !== null && "vector" in outcome) return outcome.vector;
    cache.delete(text);
    return null;
  }

  return {
    model,
    async embed(texts, use) {
      if ((await model()) === null) return null;
      const vectors = await Promise.all(texts.map((text) => vectorOf(text, use)));
      return vectors.every((vector) => vector !== null) ? vectors : null;
    },
    async knownWords(words) {
      if ((await model()) === null) return null;
      const outcome = words.length === 0 ? { known: [] } : await ask({ words }, "question");
      return outcome !== null && "known" in outcome ? outcome.known : null;
    },
    async status() {
      await model();
      return { model: name, problem: failure?.problem ?? null, processId: running?.processId ?? null };
    },
    async close() {
      isClosed = true;
      cancelEnd();
      await end();
    },
  };
}

async function checksumOf(path: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  return hash.digest("hex");
}
