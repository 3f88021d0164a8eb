/** A few worker threads for calculations that anyone can ask for. People take turns, and each has one thread at most. */
import { present } from "#base/assert.ts";
import { type Clock, systemClock } from "#base/clock.ts";
import { createThread, type Thread, ThreadEnded, type ThreadFunctions } from "#base/workers/thread.ts";
import { currentCaller } from "./caller.ts";
import { createLimiter } from "./limiter.ts";

const threadsMax = 2;
const heapMebibytesMax = 128;
const waitingMax = 1_024;
const waitMsMax = 20_000;
const idleMsMax = 60_000;
const busy = "Lyceum is very busy right now. Try again in a few seconds.";

/** `start` is called first in each thread. Neither that nor loading the program counts toward the time limit. */
type Starting = { start(): void };

/**
 * Returns a function that calls one of `program`'s. It returns null if that runs out of time or memory, and throws
 * `Unavailable` if the pool is too busy. Threads start when they're needed, and end when they're idle.
 */
export function createThreadPool<Functions extends ThreadFunctions<Functions> & Starting>(
  program: URL,
  { runMsMax, clock = systemClock }: { readonly runMsMax: number; readonly clock?: Clock },
) {
  const turns = createLimiter({ atOnceMax: threadsMax, waitingMax, waitMsMax, clock, busy });
  const free = Array.from({ length: threadsMax }, () => ({
    thread: createThread<Functions>(program, { heapMebibytesMax }),
    cancelEnd: () => {},
  }));

  return <Name extends keyof Functions & string>(
    name: Name,
    ...args: Parameters<Functions[Name]>
  ): Promise<ReturnType<Functions[Name]> | null> => {
    return turns.take(currentCaller(), async () => {
      const place = present(free.pop(), "each turn has a thread");
      const { thread } = place;
      place.cancelEnd();
      try {
        if (!thread.hasAnswered()) await (thread as unknown as Thread<Starting>).call("start");
        place.cancelEnd = clock.after(runMsMax, thread.end);
        return await thread
          .call(name, ...args)
          .catch((error: unknown) => (error instanceof ThreadEnded ? null : Promise.reject(error)));
      } finally {
        place.cancelEnd();
        place.cancelEnd = clock.after(idleMsMax, thread.end);
        if (thread.isRunning()) free.push(place);
        else free.unshift(place);
      }
    });
  };
}
