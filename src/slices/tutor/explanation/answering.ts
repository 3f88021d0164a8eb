/** Runs the part of an answer that needs a chat model. */
import { present } from "#base/assert.ts";
import { minuteMs } from "#base/time-units.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import type { Chunk, Chunks, Verdict } from "../pipeline/chunks.ts";
import { defaultSwitches, type StageSwitches } from "../pipeline/stage-names.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Model } from "./request.ts";

/** What the stages of one answer share. */
export interface Answering {
  readonly model: Model;
  readonly tools: Tools;
  readonly options: AnswerOptions;
  readonly switches: StageSwitches;
}

/** For all calls of one answer, with their time in the queue. It ends before the stream's own deadline. */
export const modelMsMax = 9 * minuteMs;

/** What is stored while a model writes, and stays if the student stops it. */
export const unfinished = (verdict: Verdict): Chunk => ({ provisional: { ...verdict, isUnfinished: true } });

/** Discards what a model has written. The reply without a model follows. */
export const fallBack = ({ message }: ModelFailure): Chunk => ({
  restart: { reason: `${message} This is what the tutor finds without the model.` },
});

/** The chunks of `work`, with the student's place in the queue in between. Returns its result, or why it failed. */
export async function* withModel<Result>(
  { tools, options }: Pick<Answering, "tools" | "options">,
  work: (answering: Answering) => Chunks<Result>,
): Chunks<Result | ModelFailure> {
  const life = new AbortController();
  const cancelTimer = tools.clock.after(modelMsMax, () => life.abort(new ModelFailure("slow")));
  let place = 0;
  let moved = Promise.withResolvers<null>();
  const model: Model = {
    chat: present(tools.chat, "a chat model"),
    signal: AbortSignal.any([tools.signal, life.signal]),
    onQueued(next) {
      place = next;
      moved.resolve(null);
    },
  };
  const chunks = work({ model, tools, options, switches: options.switches ?? defaultSwitches });
  try {
    for (let next = chunks.next(); ;) {
      const step = await Promise.race([moved.promise, next]);
      if (step === null) {
        moved = Promise.withResolvers();
        yield { queue: { place } };
      } else if (step.done) return step.value;
      else {
        yield step.value;
        next = chunks.next();
      }
    }
  } catch (error) {
    if (error instanceof ModelFailure) return error;
    throw error;
  } finally {
    cancelTimer();
    // If the student has left, this frees their place and ends the call.
    const left = new ModelFailure("cut_off");
    life.abort(left);
    await chunks.throw(left).catch(() => {});
  }
}
