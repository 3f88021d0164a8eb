/**
 * Measures how long work keeps the main thread busy, also after an `await`. A stopwatch around it would count what others do
 * in between. So V8 tells us before each continuation, and we read the clock whenever it belongs to someone else.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { promiseHooks } from "node:v8";

/** `charge` is called after each stretch in which one caller had the thread. */
export function createThreadMeter(cpuMs: () => number, charge: (caller: string, usedMs: number) => void) {
  const measured = new AsyncLocalStorage<string | undefined>();
  let current: string | undefined;
  let since = 0;
  let openCount = 0;
  let stopListening = () => {};

  function switchTo(caller: string | undefined): void {
    if (caller === current) return;
    const now = cpuMs();
    if (current !== undefined) charge(current, now - since);
    // Runs when no continuation is left, before the event loop goes on to other work.
    else process.nextTick(switchTo, undefined);
    [current, since] = [caller, now];
  }

  return {
    /** Runs `work` and measures it. The hook slows all promises a little, so it's only there while we need it. */
    async measure<T>(caller: string, work: () => T): Promise<Awaited<T>> {
      if (openCount++ === 0)
        stopListening = promiseHooks.onBefore(() => switchTo(measured.getStore())) as () => void;
      try {
        switchTo(caller);
        return await measured.run(caller, work);
      } finally {
        switchTo(undefined);
        if (--openCount === 0) stopListening();
      }
    },
    /** Runs `work` without charging the current caller. For code that also serves other callers, such as the store's queues. */
    leaveOut<T>(work: () => T): T {
      if (measured.getStore() === undefined) return work();
      switchTo(undefined);
      try {
        return measured.run(undefined, work);
      } finally {
        switchTo(measured.getStore());
      }
    },
  };
}
