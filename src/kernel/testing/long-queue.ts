/** Lets one call wait in the process's queue for as long as a test likes, while all others go ahead. */
import type { TestContext } from "node:test";
import { CallQueue } from "../run/call-queue.ts";
import type { CallOptions, TestKernel } from "../testing.ts";

/** Resolves once the call that `send` makes is in the queue. `finish` lets it run, and returns its answer. */
export async function stallNextCall<T>(t: TestContext, send: () => Promise<T>) {
  const [entered, turn] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const wait = () => {
    entered.resolve();
    return turn.promise;
  };
  t.mock.method(CallQueue.prototype, "enter", wait, { times: 1 });
  const answer = send();
  await entered.promise;
  return {
    finish(): Promise<T> {
      turn.resolve();
      return answer;
    },
  };
}

/** The same in a test school, whose calls only use the queue if they are sent with `how`. */
export async function sendIntoLongQueue<T>(
  t: TestContext,
  { clock, kernel }: TestKernel,
  send: (how: CallOptions) => Promise<T>,
) {
  return {
    ...(await stallNextCall(t, () => send({ transport: "http" }))),
    /** Moves the clock in small steps, and lets the node save what it starts in each. Only SQLite keeps its writes in order. */
    async waitFor(durationMs: number): Promise<void> {
      for (let leftMs = durationMs; leftMs > 0; leftMs -= 10_000) {
        clock.advance(Math.min(leftMs, 10_000));
        await kernel.store.write(async () => {});
      }
      await kernel.settle();
    },
  };
}
