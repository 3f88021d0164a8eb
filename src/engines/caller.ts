/**
 * Whom the running code works for. The kernel sets it for each call, and it follows the call through every `await`. So
 * each pool can be shared fairly, without an argument that a slice could forget to pass on.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { hash } from "node:crypto";

/** The caller of Lyceum's own work: subscribers, schedules, and jobs for the whole school. */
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

/**
 * A short hash of the caller, which a job stores and then runs as. It's enough to tell people apart, while their id would show who did
 * something private. The tag of a tag is the same tag, so a person's calls and jobs count toward one share.
 */
export function tagOf(caller: string): string {
  return caller.startsWith("#") ? caller : `#${hash("sha1", caller).slice(0, 4)}`;
}
