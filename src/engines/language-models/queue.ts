/**
 * The queue in front of one model. People take turns (round robin), jobs come after people, and everyone who waits is
 * told their place. It lives in the process that talks to the model, so helper processes share it, and so do all nodes
 * that use one tutoring server.
 */

import { EventEmitter, on } from "node:events";
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { mayTakePlace } from "../fair-queue.ts";
import { type Caller, type ChatChunk, type Complete, ModelFailure } from "./port.ts";

/**
 * The longest that a person waits in the queue: enough for a class of 30 on a model that needs 15 seconds for an answer. Jobs
 * wait as long as it takes.
 */
export const waitMsMax = 8 * minuteMs;
/** How many calls can wait: of one person, of all people, and of all jobs. */
export const queueLimits = { person: 8, people: 64, batches: 1_000 };
const batchesRunningMax = 4;

/** Used for calls that name no caller, such as an admin's connection test. */
const unknownCaller: Caller = { id: "", isBatch: false, parallelMax: Number.POSITIVE_INFINITY };

interface Call {
  readonly caller: Caller;
  /** 0 once it runs. Null until it has a place. */
  place: number | null;
  moved(place: number): void;
}

type Event = { readonly chunk: ChatChunk } | { readonly error: unknown };

/** Returns a function that puts an adapter behind the queue. `parallelMax` overrides what callers say about the server. */
export function createQueue({
  clock,
  parallelMax,
}: {
  readonly clock: Clock;
  readonly parallelMax?: number;
}) {
  const queue = new Queue();
  return (adapter: Complete): Complete =>
    async function* (completion, outer) {
      const caller = { ...(completion.caller ?? unknownCaller), ...(parallelMax && { parallelMax }) };
      if (queue.isFull(caller)) throw new ModelFailure("busy");
      const left = new AbortController();
      const signal = AbortSignal.any([outer, left.signal]);
      // Chunks are buffered, so that a reader who stalls doesn't keep the model from the next person.
      const emitter = new EventEmitter();
      const events = on(emitter, "event", { signal, close: ["close"] }) as AsyncIterable<[Event]>;
      const send = (event: Event) => emitter.emit("event", event);
      const turn = Promise.withResolvers<void>();
      signal.addEventListener("abort", () => turn.reject(signal.reason));
      const stopTimer = caller.isBatch
        ? null
        : clock.after(waitMsMax, () => turn.reject(new ModelFailure("busy")));
      const call: Call = {
        caller,
        place: null,
        moved(place) {
          const isWaiting = place > 0 || call.place !== null;
          if (isWaiting && completion.caller !== undefined) send({ chunk: { type: "queued", place } });
          if (place === 0) turn.resolve();
        },
      };

      async function run(): Promise<void> {
        try {
          queue.add(call);
          await turn.promise.finally(stopTimer);
          for await (const chunk of adapter(completion, signal)) send({ chunk });
        } catch (error) {
          send({ error });
        } finally {
          queue.remove(call);
          emitter.emit("close");
        }
      }

      void run();
      try {
        for await (const [event] of events) {
          if ("error" in event) throw event.error;
          yield event.chunk;
        }
      } finally {
        left.abort();
      }
    };
}

class Queue {
  /** Running and waiting. */
  #calls: Call[] = [];

  isFull(caller: Caller): boolean {
    const alike = this.#calls.filter((call) => call.caller.isBatch === caller.isBatch);
    if (caller.isBatch) return alike.length >= queueLimits.batches;
    const waiting = alike.filter(({ place }) => place !== 0);
    const own = waiting.filter((call) => call.caller.id === caller.id);
    return waiting.length >= queueLimits.people || own.length >= queueLimits.person;
  }

  add(call: Call): void {
    this.#calls.push(call);
    this.#advance();
  }

  /** Removes a call. Its caller has had a turn, so their other calls go to the back. */
  remove(call: Call): void {
    const isOwn = ({ caller }: Call) => caller.id === call.caller.id;
    const rest = this.#calls.filter((each) => each !== call);
    this.#calls = [...rest.filter((each) => !isOwn(each)), ...rest.filter(isOwn)];
    this.#advance();
  }

  /** Starts what can start, and tells the others their new places. */
  #advance(): void {
    let ahead = 0;
    for (const call of this.#waitingInOrder()) {
      const place = ahead === 0 && this.#hasRoom(call.caller) ? 0 : ++ahead;
      if (place !== call.place) call.moved(place);
      call.place = place;
    }
  }

  /** People before jobs, and everyone's first call before anyone's second. */
  #waitingInOrder(): Call[] {
    const counts = new Map<string, number>();
    const ranked = this.#calls.map((call) => {
      const rank = counts.get(call.caller.id) ?? 0;
      counts.set(call.caller.id, rank + 1);
      return { call, rank, isBatch: Number(call.caller.isBatch) };
    });
    return ranked
      .filter(({ call }) => call.place !== 0)
      .sort((a, b) => a.isBatch - b.isBatch || a.rank - b.rank)
      .map(({ call }) => call);
  }

  /** Jobs leave half of a server for people. */
  #hasRoom({ id, isBatch, parallelMax }: Caller): boolean {
    const running = this.#calls.filter(({ place }) => place === 0);
    const held = running.filter(({ caller }) => caller.id === id).length;
    if (!mayTakePlace({ free: parallelMax - running.length, held })) return false;
    const batches = running.filter(({ caller }) => caller.isBatch);
    return !isBatch || batches.length < Math.min(batchesRunningMax, Math.ceil(parallelMax / 2));
  }
}
