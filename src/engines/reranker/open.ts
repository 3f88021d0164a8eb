/** Runs a reranker in a process that starts when it's needed and ends when it's idle. Answers never depend on it. */

import { systemClock } from "#base/clock.ts";
import { currentCaller } from "../caller.ts";
import { type EmbedderOptions, idleMs, restMs } from "../embedder/open.ts";
import { mayTakePlace } from "../fair-queue.ts";
import { type StartedModel, startModel } from "../llama/start-model.ts";
import type { RankAnswer, RankCall } from "./model-process.ts";
import type { Reranker } from "./port.ts";

/**
 * The most tokens that the reranker reads of a question and a passage together. Most slides fit, and longer texts would take more
 * time.
 */
const tokensMax = 256;
/** Limits on the reranker's queue. Under heavy load, keeping the search's own order is better than a late answer. */
export const waitingMax = { questions: 3, ms: 10_000 };
const program = new URL("./model-process.ts", import.meta.url);

/** `chosenPath` names the GGUF file, or null for none. It's asked for each question, so a change needs no restart. */
export function openReranker(
  chosenPath: () => Promise<string | null>,
  options: EmbedderOptions = {},
): Reranker {
  const { clock = systemClock, onProblem } = options;
  let running: (StartedModel<RankCall, RankAnswer> & { readonly path: string }) | null = null;
  let failure: { readonly path: string; readonly retryAt: number } | null = null;
  let queue: Promise<unknown> = Promise.resolve();
  /** The callers, in the order of the queue. */
  const waiting: string[] = [];
  let isClosed = false;
  let cancelEnd = () => {};

  async function end(): Promise<void> {
    cancelEnd();
    const ending = running;
    running = null;
    await ending?.end();
  }

  async function fail(path: string, problem: string): Promise<null> {
    if (!isClosed) onProblem?.(problem);
    failure = { path, retryAt: clock.monotonic() + restMs };
    await end();
    return null;
  }

  async function run(path: string, call: RankCall): Promise<readonly number[] | null> {
    if (running?.path !== path) await end();
    if (isClosed || (failure?.path === path && clock.monotonic() < failure.retryAt)) return null;
    cancelEnd();
    running ??= {
      path,
      ...startModel<RankCall, RankAnswer>(program, { path, tokensMax }, { ...options, clock }),
    };
    const outcome = await running.call(call);
    if ("problem" in outcome) return fail(path, outcome.problem);
    cancelEnd = clock.after(idleMs.question, () => void end());
    return outcome.scores;
  }

  return {
    async score(question, texts) {
      const path = await chosenPath();
      const held = waiting.filter((each) => each === currentCaller()).length;
      if (path === null || !mayTakePlace({ free: waitingMax.questions - waiting.length, held })) return null;
      waiting.push(currentCaller());
      const scores = queue
        .then(() => run(path, { question, texts }))
        .catch((error) => fail(path, `The model can't start (${error}).`))
        .finally(() => waiting.shift());
      queue = scores;
      const late = Promise.withResolvers<null>();
      const cancel = clock.after(waitingMax.ms, () => late.resolve(null));
      return Promise.race([scores, late.promise]).finally(cancel);
    },
    async close() {
      isClosed = true;
      await end();
    },
  };
}
