/** Runs the part of an answer that needs a chat model. Whatever the model does, the student keeps the quotation. */
import { present } from "#base/assert.ts";
import { minuteMs } from "#base/time-units.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import { type Ability, defaultSwitches, type SwitchName } from "../pipeline/stage-names.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import type { Model } from "./request.ts";

/** What the stages of one answer share. */
export interface Answering {
  readonly model: Model;
  readonly tools: Tools;
  readonly options: AnswerOptions;
  /** Whether the model has passed the trial for this. */
  can(ability: Ability): boolean;
  /** Whether a stage is switched on, and the model has passed its trial. */
  uses(stage: SwitchName & Ability): boolean;
}

/** For all calls of one answer, with their time in the queue. It ends before the stream's own deadline. */
export const modelMsMax = 9 * minuteMs;

/** Makes `verdict` provisional, and goes on with the model. If that fails, what it added is retracted. */
export async function* afterQuotation<Result>(
  verdict: Verdict,
  given: Pick<Answering, "tools" | "options">,
  work: (answering: Answering) => Chunks<Result>,
): Chunks<Result | Verdict> {
  yield { provisional: verdict };
  const result = yield* withModel(given, work);
  if (!(result instanceof ModelFailure)) return result;
  yield { retraction: { reason: result.message } };
  return verdict;
}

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
  const can = (ability: Ability) => tools.can?.(ability) === true;
  const switches = options.switches ?? defaultSwitches;
  const chunks = work({ model, tools, options, can, uses: (stage) => switches[stage] && can(stage) });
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
