/** Each error that a client gets has a request id. This puts that id in the log, with or without tracing. */
import { batchesOf } from "#base/batches.ts";
import type { Clock } from "#base/clock.ts";
import { toFailure } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";

const refused = "a request was refused";
const windowMs = 1_000;
const ownLinesMax = 20;
/** Keeps a line under 4 kB, so that lines of several processes don't get mixed in one pipe. */
const idsPerLineMax = 50;

/** `path` is the route or the gRPC method. Never pass the address: that of a file gives access to it. */
export function logFailure(
  log: Log,
  request: { readonly requestId: string; readonly path: string | undefined },
  error: unknown,
): void {
  const { kind, code, message } = toFailure(error);
  if (kind === "bug") {
    // An error's other fields can hold a row of the database.
    const err = error instanceof Error ? { message: error.message, stack: error.stack } : String(error);
    log("error", "a request failed because of a bug", { ...request, err });
  } else if (kind === "unavailable") log("warn", refused, { ...request, code, err: message });
  // A refusal's message isn't logged, because it can name people. Requests that match no route aren't logged at all: anyone can
  // send them, and the line would say nothing useful.
  else if (request.path !== undefined) log("info", refused, { ...request, code });
}

/**
 * An overloaded node can't afford a line for each refusal. After the first few in a second, those that are alike share a
 * line, with a list of ids. Past those first few, refusals because of a rate limit aren't logged.
 */
export function groupingRefusals(log: Log, clock: Clock): Log {
  const groups = new Map<string, unknown[]>();
  let window = { endsAt: -Infinity, count: 0 };
  return (level, message, facts = {}) => {
    if (message !== refused) return log(level, message, facts);
    const now = clock.monotonic();
    if (now >= window.endsAt) window = { endsAt: now + windowMs, count: 0 };
    if (++window.count <= ownLinesMax) return log(level, message, facts);
    if (facts.code === "rate_limited") return;
    const { requestId, ...shared } = facts;
    const key = JSON.stringify(shared);
    const ids = groups.get(key) ?? [];
    if (ids.push(requestId) > 1) return;
    groups.set(key, ids);
    clock.after(windowMs, () => {
      groups.delete(key);
      for (const batch of batchesOf(ids, idsPerLineMax)) log(level, message, { requestId: batch, ...shared });
    });
  };
}
