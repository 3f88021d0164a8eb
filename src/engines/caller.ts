/**
 * Whom the running code works for. The kernel sets it for each call, and it follows the call through every `await`. So
 * each pool can be shared fairly, without an argument that a slice could forget to pass on.
 */
import { AsyncLocalStorage } from "node:async_hooks";

/** The caller of Lyceum's own work: jobs, subscribers and schedules. */
export const background = "background";

const callers = new AsyncLocalStorage<string>();

/** Runs `work`, and everything that it starts, for `caller`: a person, or an address without a session. */
export function asCaller<T>(caller: string, work: () => T): T {
  return callers.run(caller, work);
}

/** Who is waiting for the running code. Only for sharing resources, never for deciding what is allowed. */
export function currentCaller(): string {
  return callers.getStore() ?? background;
}
