/** Holds back an answer that background work is about to replace, so that callers don't each need a loop of their own. */
import type { Clock } from "#base/clock.ts";
import type { CallAnswer, CallRequest } from "./call.ts";
import type { RegisteredOperation } from "./registry.ts";

/** Ten seconds in all. After twenty, the web app takes a node for down. */
const pausesMs = [100, 200, 200, 500, 500, 500, 1_000, 1_000, 1_000, 1_000, 2_000, 2_000];

/** Repeats `read` while the operation calls its answer pending, and returns the last one. Lyceum's own calls don't wait. */
export async function whilePending(
  { clock }: { readonly clock: Clock },
  operation: Pick<RegisteredOperation, "isPending">,
  { origin, signal }: Pick<CallRequest, "origin" | "signal">,
  read: () => Promise<CallAnswer>,
): Promise<CallAnswer> {
  let answer = await read();
  for (const pauseMs of origin.transport === "internal" ? [] : pausesMs) {
    if (!operation.isPending?.(answer.output as never) || signal?.aborted) break;
    await new Promise<void>((resolve) => clock.after(pauseMs, resolve));
    answer = await read();
  }
  return answer;
}
