/**
 * Runs a command on this node. Slow work is done first, on a snapshot. Then one transaction checks the person and the
 * policy again and does the work in an inner savepoint. The idempotency record and audit row are outside of that, so they stay if
 * the work is refused.
 */

import type { JsonObject, JsonValue } from "#base/json.ts";
import { currentCaller } from "#engines/caller.ts";
import { Unavailable } from "#engines/errors.ts";
import { type Answer, tablesOf, type WriteTransaction } from "#engines/store/port.ts";
import { uploadMissing } from "#shared/final-refusal.ts";
import { changeGuards } from "../access/guards.ts";
import { admitPost, Muted, mutedPosts, postCounter } from "../access/posting.ts";
import { databaseFor } from "../access/private-tables.ts";
import { countsAfterWaiting } from "../access/result-hold.ts";
import { decideOperation } from "../access/view.ts";
import { audit, subjectOf } from "../audit/audit.ts";
import {
  findIdempotencyRecord,
  idempotencyKeyLengthMax,
  inputText,
  keepIdempotencyRecord,
  type Outcome,
} from "../audit/idempotency-records.ts";
import { gather } from "../contributions/point.ts";
import { type Actor, actorKey, assistantOf } from "../declare/actor.ts";
import {
  asRefusal,
  type Failure,
  invalidField,
  NeedsFacts,
  Refusal,
  refusalOf,
  toFailure,
} from "../declare/errors.ts";
import type { CommandContext, Identified } from "../declare/operation.ts";
import { refusalOfDecision } from "../declare/policy.ts";
import { stepIn } from "../declare/step.ts";
import { appendEvents, type NewEvent } from "../events/event-log.ts";
import type { UploadedBlob } from "../files/held-blobs.ts";
import { foundBlob, type UploadDependencies, type UploadFacts, uploadedBlob } from "../files/upload-facts.ts";
import type { Kernel } from "../kernel.ts";
import type { Call, CallAnswer, CallDependencies } from "./call.ts";
import { authorize, identify } from "./read.ts";
import type { RegisteredOperation } from "./registry.ts";
import { RowRecorder } from "./row-recorder.ts";
import type { Screened } from "./screening.ts";
import { ownInput, watchGrades } from "./watch-grades.ts";

/** Runs a command. `upload` is what another node found out about its file. */
export async function runCommand(
  dependencies: CallDependencies,
  kernel: Kernel,
  one: Call & Screened,
  upload: UploadFacts | null,
): Promise<CallAnswer> {
  const run = (skipsPrepare: boolean) => runOnce(dependencies, kernel, one, { upload, skipsPrepare });
  if (!one.operation.preparesOnDemand) return run(false);
  return run(true).catch((error: unknown) =>
    error instanceof NeedsFacts ? run(false) : Promise.reject(error),
  );
}

interface Preparing {
  readonly upload: UploadFacts | null;
  readonly skipsPrepare: boolean;
}

async function runOnce(
  dependencies: CallDependencies,
  kernel: Kernel,
  sent: Call & Screened,
  preparing: Preparing,
): Promise<CallAnswer> {
  const { operation, request } = sent;
  // An input that was never validated can't be compared with that of a retry.
  const given = sent.denial === undefined ? request.idempotencyKey : null;
  if (given !== null && (given.length === 0 || given.length > idempotencyKeyLengthMax))
    throw invalidField(
      "idempotencyKey",
      `An idempotency key must have 1 to ${idempotencyKeyLengthMax} characters.`,
    );
  const countPost = postCounter(kernel.services.limiter, sent.now);
  const prepared = { ...(await prepare(dependencies, kernel, sent, preparing)), countPost };
  // A call can wait while its file is still being sent. It then counts from the file's last byte.
  const receivedAt = Math.max(sent.now, Math.min(prepared.lastByteAt ?? 0, dependencies.clock.now()));
  // An input whose file is missing can't be compared with a retry either. The key stays unused, for when the file has been sent again.
  const key = prepared.refusal?.code === uploadMissing ? null : given;
  const inputHash =
    key === null
      ? ""
      : kernel.services.tokens.fingerprint(
          inputText(hashable(operation, sent.input), prepared.blob?.sha256 ?? null),
        );

  const transact = async (tx: WriteTransaction, mayBeRetry: boolean) => {
    const arrivedAt = dependencies.fairShare.countsFrom(sent.caller, receivedAt);
    const now = operation.hasDeadline
      ? await countsAfterWaiting(tx.database, arrivedAt, dependencies.clock.now())
      : arrivedAt;
    const one = { ...sent, now };
    const actor = await identify(dependencies.authenticator, tx.database, one);
    dependencies.restoredCopy.demandOpen(operation, actor);
    const name = { actor: idempotencyHolder(actor), operation: operation.name, key: key ?? "" };
    const earlier = mayBeRetry ? await findIdempotencyRecord(tx.database, name, inputHash) : null;
    if (earlier !== null) {
      await mayMintAgain(dependencies, tx, one, actor);
      return { outcome: earlier, replayed: true };
    }
    const { outcome, events, ownEvents, who, isAudited } = await runHandler(
      dependencies,
      kernel,
      tx,
      one,
      actor,
      prepared,
    );
    const host = assistantOf(actor)?.host;
    // Sent together, the idempotency record and the audit row take one round trip.
    await Promise.all([
      key !== null && keepIdempotencyRecord(tx.database, name, inputHash, outcome, now),
      isAudited &&
        audit(tx.database, {
          id: kernel.newId(now),
          at: now,
          actor: who?.isSignedIn === true ? `person:${who.personId}` : actorKey(actor),
          operation: operation.name,
          subject: {
            ...seenAs(actor),
            ...(host !== undefined && { host }),
            ...(who === null ? {} : { personId: who.personId }),
            ...subjectOf(one.input, ownEvents),
          },
          outcome: "refusal" in outcome ? outcome.refusal.code : "done",
          requestId: request.requestId,
          origin: request.origin,
          // A name with a time would tell whose anonymous question or request appeared at that time.
          ...(operation.isPrivate && {
            actor: actorKey({ kind: "system", name: operation.name }),
            subject: {},
            origin: { ...request.origin, address: null, agent: null },
          }),
        }),
    ]);
    if (events.length > 0) await appendEvents(tx, events, now);
    return { outcome, replayed: false };
  };
  const { value, position } = await commit(
    dependencies,
    operation.queue(sent.input as never),
    key !== null,
    transact,
  );
  if ("refusal" in value.outcome) throw refusalOf(value.outcome.refusal);
  const output = await withSecrets(kernel, sent, value.outcome.output);
  return { output, position, replayed: value.replayed };
}

/** Runs a command's transaction, which only looks for an earlier answer if it `mayBeRetry`. */
async function commit<T>(
  { store, turns }: CallDependencies,
  queue: string | null,
  hasKey: boolean,
  transact: (tx: WriteTransaction, mayBeRetry: boolean) => Promise<T>,
): Promise<Answer<T>> {
  if (store.engine === "sqlite") return store.write((tx) => transact(tx, hasKey));
  // Gives way before joining the line, so that classmates in the same line don't have to wait too.
  if (currentCaller().startsWith("person:")) await store.giveWay?.();
  const run = (leaveLine: (() => void) | null) => {
    const write = (mayBeRetry: boolean) =>
      store.write(
        (tx) => {
          leaveLine?.();
          return transact(tx, mayBeRetry);
        },
        { queue: leaveLine === null ? null : queue },
      );
    // On PostgreSQL, looking for a key locks a page of the index, where other people's commands add theirs. Few commands are
    // retries, so we only look if the command fails, as it does when its key is taken.
    return write(false).catch((error: unknown) =>
      hasKey && !(error instanceof Unavailable || error instanceof NeedsFacts)
        ? write(true)
        : Promise.reject(error),
    );
  };
  return queue === null ? run(null) : turns.take(queue, currentCaller(), run);
}

interface Prepared {
  readonly facts: unknown;
  readonly blob: UploadedBlob | null;
  /** When the upload was complete, if this node has looked it up. */
  readonly lastByteAt?: number;
  /** Thrown again inside the transaction, so that it gets an idempotency record and an audit row like other refusals. */
  readonly refusal: Refusal | null;
}

/** The slow part, outside the transaction: the person and the policy, then the upload and the operation's own facts. */
async function prepare(
  dependencies: CallDependencies,
  kernel: Kernel,
  one: Call,
  { upload, skipsPrepare }: Preparing,
): Promise<Prepared> {
  const { operation, request, input, now } = one;
  let blob: UploadedBlob | null = null;
  if (one.denial !== undefined) return { facts: undefined, blob, refusal: one.denial };
  if ((operation.prepare === null || skipsPrepare) && operation.accepts === null)
    return { facts: undefined, blob, refusal: null };
  // A new leader may not have applied everything that was confirmed before. This read waits for it. A single node has
  // everything.
  const options = dependencies.membership?.router == null ? {} : { strong: true };
  try {
    const { value: admitted } = await dependencies.store.read(
      (database) => dependencies.readCache.admit(dependencies, database, operation, one),
      { ...options, wantsStamp: true },
    );
    const { actor, found } = admitted;
    let lastByteAt = 0;
    if (upload !== null) blob = foundBlob(upload, actor);
    else if (operation.accepts !== null)
      ({ blob, lastByteAt } = await uploadedBlob(partsOfUpload(kernel, dependencies), actor, input));
    const context = {
      input,
      actor,
      found,
      origin: request.origin,
      now,
      read: async (work: (db: never) => Promise<unknown>) =>
        (
          await dependencies.store.read((database) =>
            work(tablesOf<never>(databaseFor(actor, database, dependencies.slices, operation)) as never),
          )
        ).value,
      random: (count: number) => dependencies.random.bytes(count),
      services: kernel.services,
      slices: dependencies.slices,
      blob,
    };
    const facts = await dependencies.fairShare.prepare(operation.name, () =>
      operation.prepare?.(context as never),
    );
    return { facts, blob, lastByteAt, refusal: null };
  } catch (error) {
    const refusal = asRefusal(error);
    if (refusal === null || !isWritten(refusal)) throw error;
    return { facts: undefined, blob, refusal };
  }
}

/**
 * Which refusals are recorded. Requests without a session and floods of guesses aren't: they are counted by the transport.
 */
export function isWritten(refusal: Refusal): boolean {
  return refusal.kind !== "unauthenticated" && refusal.kind !== "rate_limited";
}

interface Handled {
  readonly outcome: Outcome;
  readonly events: readonly NewEvent[];
  /**
   * Only the handler's own events, for the audit trail. The events of a refused post would tell admins about a crisis, and those
   * of changed grades would tell them who was late.
   */
  readonly ownEvents: readonly NewEvent[];
  readonly who: Identified | null;
  readonly isAudited: boolean;
}

async function runHandler(
  dependencies: CallDependencies,
  kernel: Kernel,
  tx: WriteTransaction,
  one: Call,
  actor: Actor,
  prepared: Prepared & { readonly countPost: (key: string) => void },
): Promise<Handled> {
  const { operation, input, now, request } = one;
  const events: NewEvent[] = [];
  let who: Identified | null = null;
  let isAudited = true;
  const database = databaseFor(actor, tx.database, dependencies.slices, operation);
  const stepDependencies = {
    now,
    newId: () => kernel.newId(now),
    random: (count: number) => dependencies.random.bytes(count),
    events,
    ...(actor.kind === "person" && { causedBy: actorKey(actor), personId: actor.personId }),
  };
  const context: Omit<CommandContext<never, JsonObject, unknown>, "found"> = {
    input: ownInput(operation, input),
    actor,
    origin: request.origin,
    runsAt: Math.max(now, dependencies.clock.now()),
    facts: prepared.facts,
    blob: prepared.blob,
    slices: dependencies.slices,
    identified: (person) => {
      who = person;
    },
    skipAudit: () => {
      isAudited = false;
    },
    ...stepIn<never>(database, stepDependencies),
  };
  try {
    const { output, ownEvents } = await tx.attempt(async () => {
      if (prepared.refusal !== null) throw prepared.refusal;
      const question = { actor, input, database, now, origin: one.origin, slices: dependencies.slices };
      const permission = await authorize(operation, question);
      await admitPost(operation.audience, question, permission, prepared.countPost);
      const recorder = new RowRecorder(database);
      const checks = await gather(changeGuards.of(dependencies.slices), (guard) =>
        guard(permission, question, operation, (tables) => recorder.watch(tables)),
      );
      const { found } = permission;
      const { facts, emit, enqueue, newId } = context;
      const compareGrades = await watchGrades(operation, {
        ...question,
        found,
        facts,
        events,
        emit,
        enqueue,
        newId,
      });
      const recorded = recorder.handle();
      const step = recorded && stepIn<never>(recorded, stepDependencies);
      const handled = await operation.handle({ ...context, ...step, found } as never);
      for (const check of checks) await check();
      const ownEvents = [...events];
      const gradeChanges = await compareGrades();
      const whole = gradeChanges === null ? handled : Object.assign({}, handled, { gradeChanges });
      return { output: storedOutput(operation, whole), ownEvents };
    });
    return { outcome: { output }, events, ownEvents, who, isAudited };
  } catch (error) {
    if (!(error instanceof Refusal) || !isWritten(error)) throw error;
    events.length = 0;
    if (error instanceof Muted && error.post !== null)
      for (const take of mutedPosts.of(dependencies.slices))
        await take(stepIn<never>(tx.database, stepDependencies), error.post);
    return {
      outcome: { refusal: asDeclared(operation, error) },
      events,
      ownEvents: [],
      who: null,
      isAudited: operation.auditsRefusals,
    };
  }
}

/** A refusal with the default kind gets the one that its command declares, so that the status is the documented one. */
function asDeclared({ refusals }: RegisteredOperation, refusal: Refusal): Failure {
  const declared = refusal.kind === "failed_precondition" ? refusals[refusal.code] : undefined;
  return { ...toFailure(refusal), kind: declared ?? refusal.kind };
}

/**
 * Who owns an idempotency record: the person, so that a retry works from any session. But a session with fewer rights never gets
 * the answer of one with more.
 */
function idempotencyHolder(actor: Actor): string {
  if (actor.kind === "person" && actor.limits !== undefined)
    return `${actorKey(actor)} by ${actor.sessionId}`;
  const isNarrowed = actor.kind === "person" && actor.scope !== "full";
  return isNarrowed ? `${actorKey(actor)} as ${actor.scope}` : actorKey(actor);
}

/**
 * A retry gets the same answer, but secrets are only created again if the policy still allows the command for this
 * session.
 */
async function mayMintAgain(
  { slices }: CallDependencies,
  { database }: WriteTransaction,
  { operation, input, now, origin }: Call,
  actor: Actor,
): Promise<void> {
  if (Object.keys(operation.secrets).length === 0) return;
  const decision = await decideOperation(operation, { actor, input, database, now, origin, slices });
  if (!decision.allowed) throw refusalOfDecision(decision);
}

/** The output by its schema, without the secret fields, which must never be stored. */
function storedOutput(operation: RegisteredOperation, output: unknown): JsonValue {
  return operation.storedOutput.parse(output) as JsonValue;
}

async function withSecrets(kernel: Kernel, one: Call, output: JsonValue): Promise<JsonValue> {
  const minters = Object.entries(one.operation.secrets);
  if (minters.length === 0) return output;
  const whole: JsonObject = { ...(output as JsonObject) };
  for (const [field, mint] of minters)
    whole[field] = await mint({ output, now: one.now, services: kernel.services } as never);
  return whole;
}

/** The person whose view was used, if someone tried to change something as them. */
function seenAs(actor: Actor): Record<string, string> {
  return actor.kind === "person" && actor.view !== undefined ? { seenAsPersonId: actor.personId } : {};
}

/** Retries can upload the same file again, so the upload's id isn't part of the input's hash. */
function hashable({ accepts, anonymousFields }: RegisteredOperation, input: JsonObject): JsonObject {
  const leftOut = accepts === null ? anonymousFields : [...anonymousFields, "uploadId"];
  return Object.fromEntries(Object.entries(input).filter(([field]) => !leftOut.includes(field)));
}

/** What looking up an upload needs. */
export function partsOfUpload(kernel: Kernel, dependencies: CallDependencies): UploadDependencies {
  return { services: kernel.services, replicas: dependencies.group?.blobs ?? null };
}
