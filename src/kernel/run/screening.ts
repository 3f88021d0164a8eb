/**
 * The cheap checks that come before anything costly: who is calling, and whether they may. Only then is a large input
 * parsed and validated, or anything queued. The call checks again on its own snapshot, so nothing is allowed here.
 */
import { LRUCache } from "lru-cache";
import { z } from "zod";
import { upToEntries } from "#base/cache-size.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { asCaller, currentCaller } from "#engines/caller.ts";
import { Unavailable } from "#engines/errors.ts";
import type { ReadOptions } from "#engines/store/port.ts";
import type { SessionClaims } from "../access/authenticator.ts";
import { throughFailover } from "../cluster/failover.ts";
import { anonymous, callerKey } from "../declare/actor.ts";
import { asRefusal, Refusal } from "../declare/errors.ts";
import { anyone } from "../declare/policy.ts";
import { parseInput } from "../declare/problems.ts";
import type { CallDependencies, CallRequest } from "./call.ts";
import { hasMoreValues } from "./input-limits.ts";
import { type Asker, admit } from "./read.ts";
import type { RegisteredOperation } from "./registry.ts";
import type { Waiting } from "./waiting-work.ts";

/** Validating up to this many values costs about as much as asking the policy twice. */
const smallValuesMax = 200;
/** Above this many values, validation stops at the first mistake. Describing thousands takes longer than finding them. */
const explainedValuesMax = 5_000;
/** Bodies up to this size are parsed without asking who sent them. */
export const smallBodyBytesMax = 4_096;
/** What we charge for parsing a large body. Its number of values is limited, so the time is too. */
const parsing = { bytesPerMs: 2_000, msMax: 100 };

/** The `callerKey` of recent sessions, by their id. It never changes. */
export type KnownCallers = LRUCache<string, string>;

/** Starts empty. */
export function createKnownCallers(): KnownCallers {
  return new LRUCache(upToEntries(50_000));
}

/** A request whose token and input have been checked. */
export interface Screened extends Asker {
  /** Whose share of the pools the call uses. */
  readonly caller: string;
  /** With a `denial`, only the fields that the policy looked at. */
  readonly input: JsonObject;
  /** Why the policy refused a command before its input was validated. The audit trail still needs to record it. */
  readonly denial?: Refusal;
}

type Sender = Pick<CallRequest, "token" | "origin" | "receivedAt" | "signal">;

/**
 * Checks the token, waits if the process is busy, then checks the policy if the input is large, then the input. Throws like `call`. `system` names the part
 * of Lyceum that makes the call, if it's one of its own. `waiting` is told who the caller is before the wait.
 */
export async function screen(
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  request: CallRequest,
  system: string | null = null,
  waiting: Waiting | null = null,
): Promise<Screened> {
  if (system !== null) {
    const input = parseInput(operation.input, request.input) as JsonObject;
    const internalActor = { kind: "system", name: system } as const;
    return {
      claims: null,
      internalActor,
      now: dependencies.clock.now(),
      origin: request.origin,
      caller: currentCaller(),
      input,
    };
  }
  const sender = await authenticate(dependencies, operation, request);
  if (waiting !== null) waiting.caller = sender.caller;
  if (request.origin.transport !== "internal")
    await dependencies.callQueue.enter({
      caller: sender.caller,
      priority: operation.priority,
      access: operation.kind === "command" ? "write" : "read",
      places: request.places,
    });
  return asCaller(sender.caller, async () => {
    if (hasMoreValues(request.input, smallValuesMax)) {
      const { input, validated } = lazyInput(operation, request.input);
      const denial = await earlyDenial(dependencies, operation, request, { ...sender, input });
      if (denial !== null && operation.kind !== "command") throw denial;
      if (denial !== null) return { ...sender, input: validated, denial };
      await dependencies.fairShare.wait();
    }
    const stopsEarly = hasMoreValues(request.input, explainedValuesMax);
    const input = dependencies.fairShare.charged(() =>
      parseInput(operation.input, request.input, { stopsEarly }),
    );
    // A read gets the time after its wait in the queue, because its answer can include the time, and a quiz's timer relies on that.
    const now = operation.kind === "command" ? sender.now : timeForReads(dependencies);
    // A quiz and other urgent or timed pages would mislead if the time stood still.
    if (operation.kind === "read" && (operation.priority === "high" || operation.clockFields.length > 0))
      dependencies.membership?.readiness.demandReadable({ needsTime: true });
    return { ...sender, now, input: input as JsonObject };
  });
}

/**
 * The time for reads, in milliseconds UTC. It stands still on a node that is cut off. That node doesn't hear of an extension or of
 * answers that are still waiting, so it must not go on to show solutions.
 */
export function timeForReads({ clock, membership }: CallDependencies): number {
  return clock.now() - Math.round(membership?.readiness.cutOffMs() ?? 0);
}

/**
 * What a transport does before it parses a body. Refuses a large one unless its sender is known and within their share.
 * Returns the call's `receivedAt`.
 */
export async function screenBody(
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  request: Sender,
  bytes: number,
): Promise<number> {
  const receivedAt = dependencies.clock.now();
  if (bytes <= smallBodyBytesMax) return receivedAt;
  const { caller } = await authenticate(dependencies, operation, request, { checksSession: true });
  await asCaller(caller, async () => {
    await dependencies.fairShare.wait();
    dependencies.fairShare.charge(Math.min(parsing.msMax, bytes / parsing.bytesPerMs));
  });
  return dependencies.fairShare.countsFrom(caller, receivedAt);
}

/** Finds out who is calling. Refuses an invalid token, and a missing one if the operation needs it. */
export async function authenticate(
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  request: Sender,
  { checksSession = false } = {},
): Promise<Asker & { readonly caller: string }> {
  const now = Math.min(request.receivedAt ?? Infinity, dependencies.clock.now());
  const claims = request.token === null ? null : await dependencies.authenticator.verify(request.token, now);
  const asker = { claims, internalActor: null, now, origin: request.origin };
  if (claims !== null && checksSession) dependencies.knownCallers.delete(claims.sessionId);
  const caller = await callerOf(dependencies, claims, request);
  if (claims === null && operation.policy !== anyone)
    await asCaller(caller, () => requireOpenToAnonymous(dependencies, operation, asker));
  return { ...asker, caller };
}

/** Whose share a request uses. */
export async function callerOf(
  dependencies: CallDependencies,
  claims: SessionClaims | null,
  { origin, signal }: Pick<Sender, "origin" | "signal">,
): Promise<string> {
  // Calls from within Lyceum are part of whatever started them.
  if (origin.transport === "internal") return currentCaller();
  if (claims === null) return callerKey(anonymous, origin.address);
  return callerOfSession(dependencies, claims, signal);
}

/** The person behind a session, because anyone can open more sessions. Refuses a session that it sees has ended. */
export async function callerOfSession(
  dependencies: CallDependencies,
  claims: SessionClaims,
  signal?: AbortSignal,
): Promise<string> {
  const known = dependencies.knownCallers.get(claims.sessionId);
  if (known !== undefined) return known;
  const session = `session:${claims.sessionId}`;
  try {
    const { value: actor } = await asCaller(session, () =>
      asSeen(dependencies, { claims }, signal, (options) =>
        dependencies.store.read(
          (db) => dependencies.authenticator.actorOf(db, claims, dependencies.clock.now()),
          options,
        ),
      ),
    );
    const caller = callerKey(actor, null);
    dependencies.knownCallers.set(claims.sessionId, caller);
    return caller;
  } catch (error) {
    // A node that can't read right now can still pass a command on.
    if (error instanceof Unavailable) return session;
    throw error;
  }
}

/**
 * Reads what this node has. If it doesn't know the session, it reads again with everything that the cluster knows: the
 * session may just have been opened on another node.
 */
export async function asSeen<T>(
  { membership, clock }: CallDependencies,
  { claims }: Pick<Asker, "claims">,
  signal: AbortSignal | undefined,
  read: (options: Pick<ReadOptions, "strong">) => Promise<T>,
): Promise<T> {
  if (membership === null || claims === null) return read({});
  try {
    return await read({});
  } catch (error) {
    if (!(error instanceof Refusal && error.kind === "unauthenticated")) throw error;
    return throughFailover({ clock, leadership: membership.leadership }, signal, () =>
      read({ strong: true }),
    );
  }
}

/** Asks the policy without an input. Nearly all of them turn anonymous callers away before they look at it. */
async function requireOpenToAnonymous(
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  asker: Asker,
): Promise<void> {
  const input = new Proxy(
    {},
    {
      get() {
        throw new NeedsInput();
      },
    },
  );
  try {
    await dependencies.store.read((database) =>
      admit(dependencies, database, operation, { ...asker, input }),
    );
  } catch (error) {
    // Only a missing sign-in is refused here. The call itself reports all other errors.
    if (asRefusal(error)?.kind === "unauthenticated") throw error;
  }
}

class NeedsInput extends Error {}

/** The policy's refusal, or null. Throws if there is no valid session, or a mistake in a field that the policy needs. */
async function earlyDenial(
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  request: CallRequest,
  asked: Asker & { readonly input: JsonObject },
): Promise<Refusal | null> {
  // As in `prepare`: a new leader may not have applied everything that was confirmed before.
  const isStrong =
    request.strong === true || (operation.kind === "command" && dependencies.membership?.router != null);
  const seen = {
    ...(request.atLeast === null ? {} : { atLeast: request.atLeast }),
    ...(isStrong ? { strong: true } : {}),
  };
  try {
    await asSeen(dependencies, asked, request.signal, (options) =>
      dependencies.store.read(
        (database) => dependencies.readCache.admit(dependencies, database, operation, asked),
        {
          ...seen,
          ...options,
          wantsStamp: true,
        },
      ),
    );
    return null;
  } catch (error) {
    // A policy can fail on fields that don't fit together. The whole schema says why.
    if (!(error instanceof Refusal)) return null;
    if (error.kind === "forbidden" || error.kind === "not_found") return error;
    if (["unauthenticated", "invalid_input", "rate_limited"].includes(error.kind)) throw error;
    return null;
  }
}

/** An input whose fields are validated when they are first read. Policies read only a few ids. */
function lazyInput({ input: schema }: RegisteredOperation, given: JsonValue) {
  const input: JsonObject = {};
  const validated: JsonObject = {};
  for (const [name, field] of Object.entries(schema.shape)) {
    const get = () => {
      const value = (given as JsonObject)[name];
      const options = { stopsEarly: true };
      if (!(name in validated))
        Object.assign(validated, parseInput(z.object({ [name]: field }), { [name]: value }, options));
      return validated[name];
    };
    Object.defineProperty(input, name, { get, enumerable: true });
  }
  return { input, validated };
}
