/**
 * `call()` is the only way into the system. Every transport, job and test uses it, with JSON values only.
 *
 * This node answers reads from one snapshot: it checks who asks and whether they may, then reads. Commands go to the
 * leader (`router.ts`) and run there (`run-command.ts`).
 */

import { assert, present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { EarliestArrival } from "#base/pauses.ts";
import { asCaller } from "#engines/caller.ts";
import { OutcomeUnknown } from "#engines/errors.ts";
import type { Database, ReadOptions } from "#engines/store/port.ts";
import { startSpan } from "#engines/telemetry/spans.ts";
import { uploadAction } from "../access/guards.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import { notForAssistants, tokenLimited } from "../access/token-limits.ts";
import { decideOperation, isView, readOnly } from "../access/view.ts";
import { asFinal, throughFailover } from "../cluster/failover.ts";
import type { ForwardedCall } from "../cluster/forwarded-call.ts";
import type { Leadership } from "../cluster/leadership.ts";
import type { Readiness } from "../cluster/readiness.ts";
import type { CommandRouter } from "../cluster/router.ts";
import { type Actor, actorKey, anonymous, assistantOf } from "../declare/actor.ts";
import type { ClusterStatus } from "../declare/cluster-status.ts";
import { asRefusal, Refusal, toFailure } from "../declare/errors.ts";
import type { Origin } from "../declare/operation.ts";
import { refusalOfDecision } from "../declare/policy.ts";
import { parseInput } from "../declare/problems.ts";
import { uploadedBlob } from "../files/upload-facts.ts";
import type { Kernel, KernelDependencies } from "../kernel.ts";
import { canBeWatched } from "../live/protocol.ts";
import type { ReadCache, Serialized } from "../reads/read-cache.ts";
import type { CallQueue, SharedPlaces } from "./call-queue.ts";
import { refuseIfUpdating } from "./during-update.ts";
import type { FairShare } from "./fair-share.ts";
import { patientStore } from "./patience.ts";
import { whilePending } from "./pending-read.ts";
import { type Admitted, type Asker, admit, answerRead } from "./read.ts";
import {
  demandSession,
  type GivenFile,
  linkExpired,
  openTicket,
  type StillGiven,
  type TicketedRead,
} from "./read-tickets.ts";
import type { RegisteredOperation } from "./registry.ts";
import { isWritten, partsOfUpload, runCommand } from "./run-command.ts";
import { asSeen, authenticate, callerOf, type KnownCallers, screen, timeForReads } from "./screening.ts";
import { inSpan } from "./traced.ts";
import type { Turns } from "./turns.ts";
import type { WaitingWork } from "./waiting-work.ts";

export interface CallRequest {
  /** The operation's name: `courses.createCourse`. */
  readonly operation: string;
  readonly input: JsonValue;
  /** The bearer token, or null if no one is signed in. */
  readonly token: string | null;
  /** Chosen by the client, 1 to 200 characters. Null if the client won't retry. */
  readonly idempotencyKey: string | null;
  /** A position that the client has seen. A read never returns older data. */
  readonly atLeast: number | null;
  /** The read includes everything that any node had confirmed before it started. */
  readonly strong?: boolean;
  readonly requestId: string;
  readonly origin: Origin;
  /**
   * When the last byte of a command reached Lyceum, in milliseconds UTC. Default: now. It's the command's `now`, so that
   * no wait in a queue, in another process or for a leader makes anyone late.
   */
  readonly receivedAt?: number;
  /** For the reads of one batch. */
  readonly places?: SharedPlaces | undefined;
  /** Aborted when no one is waiting for the answer. This stops long reads. */
  readonly signal?: AbortSignal;
}

export interface CallAnswer {
  readonly output: JsonValue;
  readonly position: number;
  /** Whether the answer is from the idempotency record of an earlier call with the same key. */
  readonly replayed: boolean;
  /** The output of a read that can be watched, ready to send. With this, `output` may have to be parsed first. */
  readonly serialized?: Serialized;
}

/** The answer to a ticket, and whose ticket it is. */
export interface Redeemed extends CallAnswer {
  readonly actor: Actor;
}

/** What calls need: the dependencies of the kernel, and the connection to the other nodes. */
export interface CallDependencies extends KernelDependencies {
  readonly restoredCopy: RestoredCopy;
  /** Null unless Lyceum replicates the store itself. */
  readonly membership: Membership | null;
  /** What reads can find out about the cluster. Null as above. */
  readonly clusterStatus: ClusterStatus | null;
  /** Its `store` is the one that calls use. */
  readonly fairShare: FairShare;
  readonly callQueue: CallQueue;
  readonly waitingWork: WaitingWork;
  readonly turns: Turns;
  readonly earliestArrival: EarliestArrival;
  readonly readCache: ReadCache;
  readonly knownCallers: KnownCallers;
}

export interface Membership {
  readonly leadership: Leadership;
  readonly readiness: Readiness;
  /** Null for a single node, which is always the leader. */
  readonly router: CommandRouter | null;
}

/** The state of a call on its way through the steps below. */
export interface Call extends Asker {
  readonly request: CallRequest;
  readonly operation: RegisteredOperation;
  readonly input: JsonObject;
  /** See `Screened`. */
  readonly denial?: Refusal;
}

/** Answers a request. Throws `Refusal`, `Unavailable`, or anything else for a bug. */
export async function call(
  kernel: Kernel,
  dependencies: CallDependencies,
  request: CallRequest,
): Promise<CallAnswer> {
  const operation = operationOf(kernel, request);
  return inSpan(startSpan(operation.name), () =>
    operation.kind === "command"
      ? command(kernel, dependencies, { request, system: null, upload: null })
      : screen(dependencies, operation, request).then((screened) =>
          whilePending(dependencies, operation, request, () =>
            asCaller(screened.caller, () => answer(dependencies, { operation, request, ...screened })),
          ),
        ),
  );
}

/** The same for Lyceum itself: no token, but an actor that the caller vouches for. Transports never call it. */
export async function callAs(
  kernel: Kernel,
  dependencies: CallDependencies,
  actor: Extract<Actor, { kind: "system" }>,
  request: CallRequest,
): Promise<CallAnswer> {
  const operation = operationOf(kernel, request);
  return inSpan(startSpan(operation.name), () => {
    if (operation.kind === "command")
      return command(kernel, dependencies, { request, system: actor.name, upload: null });
    const input = inputOf(operation, request);
    const now = dependencies.clock.now();
    return answer(dependencies, {
      operation,
      request,
      input,
      claims: null,
      internalActor: actor,
      now,
      origin: request.origin,
    });
  });
}

/** A read that can be repeated later without the token, as answered at `position`. */
export async function ticketedRead(
  kernel: Kernel,
  dependencies: CallDependencies,
  request: Pick<CallRequest, "operation" | "input" | "token">,
  position: number,
): Promise<TicketedRead> {
  const now = dependencies.clock.now();
  const claims = request.token === null ? null : await dependencies.authenticator.verify(request.token, now);
  const input = parseInput(operationOf(kernel, request).input, request.input) as JsonObject;
  return { operation: request.operation, input, claims, atLeast: position };
}

/**
 * Checks that the person may still do this read and that it still returns this file, which may have been replaced or
 * withdrawn. If nothing has changed since `knownAt`, only the rights are checked.
 */
export async function demandStillGiven(
  kernel: Kernel,
  dependencies: CallDependencies,
  { read, sha256, knownAt, origin }: GivenFile,
): Promise<StillGiven> {
  const { claims, input, atLeast } = read;
  const operation = operationOf(kernel, read);
  const asked = { claims, input, internalActor: null, now: timeForReads(dependencies), origin };
  demandSession(read, dependencies.clock.now());
  const check = async (options: Pick<ReadOptions, "strong">) => {
    const seen = { ...(atLeast === null ? {} : { atLeast }), ...options };
    const { position, value } = await dependencies.store.read(
      (database) => admit(dependencies, database, operation, asked),
      seen,
    );
    // On PostgreSQL, two different snapshots can have the same position, and some providers only give 0.
    if (position === knownAt && dependencies.store.engine === "sqlite")
      return { actor: value.actor, position };
    const planned = { ...asked, operation: operation.name, atLeast: position };
    const answer = await answerRead(dependencies, operation, planned);
    if (!JSON.stringify(answer.output).includes(sha256)) throw linkExpired();
    return { actor: value.actor, position: answer.position };
  };
  const caller = await callerOf(dependencies, claims, { origin });
  return asCaller(caller, () => asSeen(dependencies, asked, undefined, check));
}

/** Answers the read of a ticket, with the session's current rights. */
export async function redeem(
  kernel: Kernel,
  dependencies: CallDependencies,
  ticket: string,
  asked: Pick<CallRequest, "requestId" | "origin" | "signal">,
): Promise<Redeemed> {
  const now = dependencies.clock.now();
  const { claims, ...read } = await openTicket(dependencies, ticket, now);
  demandSession({ claims }, now);
  const operation = operationOf(kernel, read);
  const request = { ...read, token: null, idempotencyKey: null, ...asked };
  const one = {
    operation,
    request,
    input: read.input,
    claims,
    internalActor: null,
    now: timeForReads(dependencies),
    origin: asked.origin,
  };
  return asCaller(await callerOf(dependencies, claims, asked), async () => ({
    ...(await answer(dependencies, one)),
    actor: (await admitted(dependencies, one)).actor,
  }));
}

/** Runs a command on this node. Throws `NotLeader` if another node is the leader. */
export async function callHere(
  kernel: Kernel,
  given: CallDependencies,
  { request, system, upload }: ForwardedCall,
): Promise<CallAnswer> {
  const operation = operationOf(kernel, request);
  if (operation.kind !== "command") throw new Error(`${operation.name} is not a command`);
  const dependencies =
    operation.priority === "high" ? { ...given, store: patientStore(given.store, given.clock) } : given;
  using waiting = asWaiting(given, operation, request);
  const screened = await screen(dependencies, operation, request, system, waiting);
  return await asCaller(screened.caller, () =>
    runCommand(dependencies, kernel, { operation, request, ...screened }, upload),
  ).catch((error: unknown) => refuseIfUpdating(dependencies, error));
}

/** Holds results back while a submission or answer waits for long, until what it returns is disposed. Null for other commands. */
function asWaiting(
  { waitingWork, clock }: CallDependencies,
  operation: RegisteredOperation,
  request: CallRequest,
) {
  return operation.hasDeadline ? waitingWork.add(request.receivedAt ?? clock.now()) : null;
}

/**
 * Checks who asks and whether they may, without doing it. A transport uses this before it accepts a large file, with a
 * placeholder for the upload. The call itself checks again.
 */
export async function admission(
  kernel: Kernel,
  dependencies: CallDependencies,
  request: CallRequest,
): Promise<Admitted> {
  const operation = operationOf(kernel, request);
  const screened = await screen(dependencies, operation, request);
  return asCaller(screened.caller, () => admitted(dependencies, { operation, request, ...screened }));
}

/** Checks the policy for a call that has been screened. */
export async function admitted(dependencies: CallDependencies, one: Call): Promise<Admitted> {
  if (one.denial !== undefined) throw one.denial;
  const { operation, request } = one;
  const seen = request.atLeast === null ? {} : { atLeast: request.atLeast };
  return asSeen(dependencies, one, request.signal, async (options) => {
    const read = (database: Database) => dependencies.readCache.admit(dependencies, database, operation, one);
    return (await dependencies.store.read(read, { ...seen, ...options, wantsStamp: true })).value;
  });
}

/** Who a token belongs to. For transports that do something outside any operation. */
export async function whoIs(dependencies: CallDependencies, token: string | null): Promise<Actor> {
  if (token === null) return anonymous;
  const now = dependencies.clock.now();
  const claims = await dependencies.authenticator.verify(token, now);
  return asSeen(dependencies, { claims }, undefined, async (options) => {
    const read = await dependencies.store.read(
      (database) => dependencies.authenticator.actorOf(database, claims, now),
      options,
    );
    dependencies.restoredCopy.demandOpen({ whileClosed: null }, read.value);
    return read.value;
  });
}

/** The same for accepting files. They are only uploaded to change something, which views and some tokens can't. */
export async function whoUploads(dependencies: CallDependencies, token: string | null): Promise<Actor> {
  const actor = await whoIs(dependencies, token);
  if (isView(actor)) throw refusalOfDecision(readOnly);
  if (assistantOf(actor) !== undefined) throw refusalOfDecision(notForAssistants);
  if (actor.kind === "person" && actor.limits?.readOnly === true)
    throw new Refusal(tokenLimited, "This access token can only read.", { kind: "forbidden" });
  const [uploading] = uploadAction.of(dependencies.slices);
  if (actor.kind !== "person" || uploading === undefined) return actor;
  // A token that is limited to some areas or courses can upload for those.
  const { limits: _, ...person } = actor;
  const { slices, clock, store } = dependencies;
  const { value: decision } = await store.read((database) =>
    decideOperation(uploading, { actor: person, input: {}, database, now: clock.now(), slices }),
  );
  if (!decision.allowed) throw refusalOfDecision(decision);
  return actor;
}

async function answer(dependencies: CallDependencies, one: Call): Promise<CallAnswer> {
  const { operation, request, input, claims, internalActor, now } = one;
  assert(operation.kind === "read", `${operation.name} is a stream: use kernel.stream()`);
  const { origin, signal } = request;
  const { membership } = dependencies;
  membership?.readiness.demandReadable();
  const isStrong = request.strong === true || operation.strong(input as never);
  // Lyceum's own calls send no position, and expect to see what they have just written.
  const mayUseReplica = !isStrong && internalActor === null;
  const read = { operation: operation.name, input, claims, internalActor, now, origin, mayUseReplica };
  const attempt = async ({ atLeast = null, strong = false }: Freshness): Promise<CallAnswer> => {
    if (claims !== null && canBeWatched(operation))
      return dependencies.readCache.request(dependencies, operation, { ...read, atLeast }, strong);
    if (!operation.heavy || dependencies.heavyReader === null)
      return answerRead(dependencies, operation, { ...read, atLeast }, strong);
    // Only people who may do the read get a place in its queue.
    const { position } = await dependencies.store.read(
      (database) => admit(dependencies, database, operation, one),
      {
        ...(atLeast === null ? {} : { atLeast }),
        ...(strong ? { strong } : {}),
      },
    );
    // The separate process doesn't know the cluster, so it's told which position to wait for.
    return dependencies.heavyReader({ ...read, atLeast: membership === null ? atLeast : position }, signal);
  };
  const atLeast = request.atLeast;
  if (!isStrong) return asSeen(dependencies, one, signal, (options) => attempt({ atLeast, ...options }));
  if (membership === null) return attempt({ atLeast, strong: true });
  return throughFailover({ clock: dependencies.clock, leadership: membership.leadership }, signal, () =>
    attempt({ atLeast, strong: true }),
  );
}

interface Freshness {
  readonly atLeast?: number | null;
  readonly strong?: boolean;
}

/** Sends a command to the leader, with what only this node can find out about it. */
export async function command(
  kernel: Kernel,
  dependencies: CallDependencies,
  sent: ForwardedCall,
): Promise<CallAnswer> {
  const { membership, mainProcess } = dependencies;
  const operation = operationOf(kernel, sent.request);
  const request = { receivedAt: dependencies.clock.now(), ...sent.request };
  if (operation.hasDeadline) request.receivedAt = dependencies.earliestArrival(request.receivedAt);
  // A submission or answer that has arrived counts, so hanging up neither loses it nor takes it back.
  const isPatient = operation.priority === "high";
  if (isPatient) delete request.signal;
  const asked = { ...sent, request };
  if (mainProcess !== undefined) return mainProcess.command(asked);
  if (membership === null) return callHere(kernel, dependencies, asked);
  const { router, leadership } = membership;
  if (router === null) {
    // A single node is always the leader, and no one else can have run the command.
    const { signal, idempotencyKey } = asked.request;
    return throughFailover({ clock: dependencies.clock, leadership, isPatient }, signal, async () => {
      try {
        return await callHere(kernel, dependencies, asked);
      } catch (error) {
        throw error instanceof OutcomeUnknown && idempotencyKey === null ? asFinal(error) : error;
      }
    });
  }
  try {
    if (!leadership.isLeader && asked.system === null)
      await authenticate(dependencies, operation, asked.request);
    if (operation.accepts === null || leadership.isLeader) return await router.run(asked, { isPatient });
    return await router.run(await withUploadFound(kernel, dependencies, operation, asked), { isPatient });
  } catch (error) {
    return refuseIfUpdating(dependencies, error);
  }
}

/**
 * Looks up the upload of a command that another node will run, because the upload is here. Also refuses people who may
 * not use it.
 */
async function withUploadFound(
  kernel: Kernel,
  dependencies: CallDependencies,
  operation: RegisteredOperation,
  { request, system }: ForwardedCall,
): Promise<ForwardedCall> {
  using waiting = asWaiting(dependencies, operation, request);
  const one = await screen(dependencies, operation, request, system, waiting);
  try {
    if (one.denial !== undefined) throw one.denial;
    const actor = await throughFailover(
      {
        clock: dependencies.clock,
        leadership: present(dependencies.membership, "a group to ask").leadership,
      },
      request.signal,
      async () => {
        const read = (database: Database) => admit(dependencies, database, operation, one);
        return (await dependencies.store.read(read, { strong: true })).value.actor;
      },
    );
    const { blob, lastByteAt } = await uploadedBlob(partsOfUpload(kernel, dependencies), actor, one.input);
    // A command can be sent before its file is complete.
    const receivedAt = dependencies.fairShare.countsFrom(one.caller, Math.max(one.now, lastByteAt));
    return { request: { ...request, receivedAt }, system, upload: { owner: actorKey(actor), blob } };
  } catch (error) {
    const refusal = asRefusal(error);
    if (refusal === null || !isWritten(refusal)) throw error;
    return { request, system, upload: { refusal: toFailure(refusal) } };
  }
}

/** The operation of a request. Refuses unknown names. */
export function operationOf(kernel: Kernel, request: Pick<CallRequest, "operation">): RegisteredOperation {
  const operation = kernel.registry.byName(request.operation);
  if (operation === undefined)
    throw new Refusal("not_found", `There is no operation named ${request.operation}.`);
  return operation;
}

function inputOf(operation: RegisteredOperation, request: CallRequest): JsonObject {
  return parseInput(operation.input, request.input) as JsonObject;
}
