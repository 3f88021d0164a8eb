/**
 * Calls operations over HTTP, with the session, the last seen position, and a key that makes retries safe. If a request
 * is lost or the server isn't available, it's sent again with the same key, also to the school's other nodes.
 */

import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Problem } from "#kernel/declare/errors.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { isFinalRefusal } from "#shared/final-refusal.ts";
import { type CliFailure, failureOf, kindOfStatus } from "./failure.ts";
import type { Servers } from "./servers.ts";

/** How often all nodes are tried. This is long enough for the school to elect a new leader. */
const roundsMax = 5;
const patienceMs = 30_000;
const firstWaitMs = 200;
const waitMsMax = 5_000;
/** Longer than a server itself retries before it says that it's unavailable. */
const silenceMsMax = 20_000;

export interface Session {
  readonly servers: Servers;
  readonly token: string | null;
  readonly position: string | null;
}

export interface ClientDependencies {
  readonly fetch: typeof fetch;
  readonly wait: (durationMs: number) => Promise<void>;
  /** A signal that is aborted after `durationMs`. */
  readonly timeLimit: (durationMs: number) => AbortSignal;
  /** Milliseconds UTC. */
  readonly now: () => number;
  readonly agent: string;
}

export interface CallResult {
  readonly output: JsonValue;
  readonly position: string | null;
  /** The addresses of the school's nodes, if the server tells. */
  readonly nodes: readonly string[] | null;
  /** Whether this is the answer to an earlier request with the same key. */
  readonly isReplayed?: boolean;
}

/** Calls `operation` and returns its result. Throws `CliFailure`. */
export async function callOperation(
  dependencies: ClientDependencies,
  session: Session,
  operation: RegisteredOperation,
  call: { readonly input: JsonObject; readonly idempotencyKey: string },
): Promise<CallResult> {
  const response = await requestOperation(dependencies, session, operation, call);
  const nodes = response.headers.get("lyceum-nodes");
  return {
    output: await bodyOf(response),
    position: response.headers.get("lyceum-position"),
    nodes: nodes === null ? null : nodes.split(", "),
    isReplayed: response.headers.get("lyceum-replayed") === "true",
  };
}

/** Calls `operation` and returns the response before its body has arrived. Throws `CliFailure`. */
export async function requestOperation(
  dependencies: ClientDependencies,
  session: Session,
  operation: RegisteredOperation,
  call: { readonly input: JsonObject; readonly idempotencyKey: string },
): Promise<Response> {
  const target = new URL(operation.path, session.servers.current);
  const headers: Record<string, string> = {
    accept: operation.kind === "stream" ? "text/event-stream" : "application/json",
    ...sessionHeaders(session, dependencies.agent),
  };
  const request: RequestInit = { method: operation.method, headers };
  if (operation.method === "GET") addQuery(target, call.input);
  else {
    headers["content-type"] = "application/json";
    headers["idempotency-key"] = call.idempotencyKey;
    request.body = JSON.stringify(call.input);
  }
  const response = await send(dependencies, session.servers, `${target.pathname}${target.search}`, request);
  if (!response.ok) throw problemOf(response.status, await bodyOf(response));
  return response;
}

/** The headers with the session and how recent the answer must be. */
export function sessionHeaders(session: Session, agent: string): Record<string, string> {
  return {
    "user-agent": agent,
    ...(session.token === null ? {} : { authorization: `Bearer ${session.token}` }),
    ...(session.position === null ? {} : { "lyceum-position": session.position }),
  };
}

/**
 * Sends a request that is safe to repeat, until the answer is something other than "unavailable". Tries the current
 * server, then the others, then starts again a little later.
 */
export async function send(
  dependencies: ClientDependencies,
  servers: Servers,
  path: string,
  request: RequestInit,
): Promise<Response> {
  const giveUpAt = dependencies.now() + patienceMs;
  for (let round = 1; ; round++) {
    let refused: Response | null = null;
    let failure: unknown = null;
    for (const _each of servers.all) {
      try {
        const response = await sendOnce(dependencies, servers, path, request);
        if (response.status !== 503) return response;
        await refused?.body?.cancel();
        refused = response;
      } catch (error) {
        if (!isLost(error)) throw error;
        failure = error;
      }
      servers.moveOn();
    }
    if (round === roundsMax || dependencies.now() >= giveUpAt) {
      if (refused !== null) return refused;
      throw unreachable(servers, failure);
    }
    const seconds = Number(refused?.headers.get("retry-after") ?? 0);
    await refused?.body?.cancel();
    const hintMs = Number.isFinite(seconds) ? seconds * 1_000 : 0;
    await dependencies.wait(Math.min(waitMsMax, Math.max(firstWaitMs * 2 ** (round - 1), hintMs)));
  }
}

/** A single attempt. If there are other servers, it stops waiting for one that stays silent. */
async function sendOnce(
  { fetch, timeLimit }: ClientDependencies,
  servers: Servers,
  path: string,
  request: RequestInit,
): Promise<Response> {
  const url = new URL(path, servers.current);
  if (servers.all.length === 1) return fetch(url, request);
  const silence = new AbortController();
  const limit = timeLimit(silenceMsMax);
  const giveUp = () => silence.abort(limit.reason);
  limit.addEventListener("abort", giveUp);
  try {
    return await fetch(url, { ...request, signal: silence.signal });
  } finally {
    // Once a response has started, it can take any time.
    limit.removeEventListener("abort", giveUp);
  }
}

/** The connection was refused or interrupted, or there was no response in time. */
function isLost(error: unknown): boolean {
  return error instanceof TypeError || (error instanceof DOMException && error.name === "TimeoutError");
}

function unreachable(servers: Servers, error: unknown): CliFailure {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause.message : "";
  const reason = cause === "" ? (error instanceof Error ? error.message : String(error)) : cause;
  const [only, ...others] = servers.all;
  return failureOf("unavailable", {
    code: "unreachable",
    message:
      others.length === 0
        ? `Can't reach the server ${only}: ${reason}.`
        : `Can't reach any of the school's nodes (${servers.all.join(", ")}): ${reason}.`,
    remedy:
      "Check that it's running and the address is right. Use --server for another address, or start a server with: lyceum start",
  });
}

/** Lists are repeated, objects are JSON, everything else is text. */
function addQuery(url: URL, input: JsonObject): void {
  const textOf = (value: JsonValue) =>
    typeof value === "object" && value !== null ? JSON.stringify(value) : String(value);
  for (const [name, value] of Object.entries(input))
    for (const each of Array.isArray(value) ? value : [value]) url.searchParams.append(name, textOf(each));
}

async function bodyOf(response: Response): Promise<JsonValue> {
  const text = await response.text();
  if (text === "") return null;
  try {
    return JSON.parse(text) as JsonValue;
  } catch {
    throw failureOf("bug", {
      code: "not_lyceum",
      message: `${response.url} didn't return JSON (status ${response.status}).`,
      remedy: "Check that this is the address of a Lyceum server.",
    });
  }
}

/** Turns a problem document into a failure. Without one, the failure has at least the status. */
export function problemOf(status: number, body: JsonValue): CliFailure {
  const problem = (typeof body === "object" && body !== null && !Array.isArray(body) ? body : {}) as {
    readonly code?: string;
    readonly detail?: string;
    readonly problems?: readonly Problem[];
    readonly requestId?: string;
    readonly retryAfterMs?: number;
  };
  const kind = kindOfStatus(status);
  const id = kind === "bug" && problem.requestId !== undefined ? ` (request ${problem.requestId})` : "";
  return failureOf(kind, {
    code: problem.code ?? kind,
    isFinal: isFinalRefusal({ status, code: problem.code ?? "unknown" }),
    message: `${problem.detail ?? `The server answered with the status ${status}.`}${id}`,
    problems: problem.problems ?? [],
    // Only a rate limit gets advice to wait. For an unavailable server, the client has already waited and retried.
    remedy:
      kind === "rate_limited" && problem.retryAfterMs !== undefined
        ? `Try again in ${durationText(problem.retryAfterMs)}.`
        : null,
  });
}

function durationText(durationMs: number): string {
  const seconds = Math.max(1, Math.ceil(durationMs / 1_000));
  if (seconds < 90) return seconds === 1 ? "1 second" : `${seconds} seconds`;
  return `${Math.ceil(seconds / 60)} minutes`;
}
