/**
 * Answers a read once its input and token are known: it identifies the person, checks the policy and reads, all on one
 * snapshot. It needs no keys for tokens, so a separate process can do it too.
 */

import { present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { ReadClock } from "#base/time.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import type { Models } from "#engines/language-models/models.ts";
import type { Mailer } from "#engines/mail/port.ts";
import type { MediaServer } from "#engines/media-server/port.ts";
import { type Database, type ReadOptions, type Store, tablesOf } from "#engines/store/port.ts";
import type { TextIndex } from "#engines/text-index/port.ts";
import type { Authenticator, SessionClaims } from "../access/authenticator.ts";
import type { GuardedQuestion } from "../access/guards.ts";
import { databaseFor } from "../access/private-tables.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import { decideOperation } from "../access/view.ts";
import { noUpkeep, type Upkeep } from "../cluster/upkeep.ts";
import { type Actor, anonymous } from "../declare/actor.ts";
import type { ClusterStatus } from "../declare/cluster-status.ts";
import type { Origin } from "../declare/operation.ts";
import { type Permission, refusalOfDecision } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import type { CallAnswer } from "./call.ts";
import { refuseIfUpdating } from "./during-update.ts";
import type { FairShare } from "./fair-share.ts";
import type { RegisteredOperation } from "./registry.ts";

/** Who asks: the claims of a token, an actor that Lyceum vouches for, or no one. */
export interface Asker {
  readonly claims: SessionClaims | null;
  readonly internalActor: Actor | null;
  readonly now: number;
  readonly origin: Origin;
}

/** A read that is ready to be answered. It's all JSON and has no token. */
export interface PlannedRead extends Asker {
  readonly operation: string;
  /** Already parsed by the operation's schema. */
  readonly input: JsonObject;
  /** The position that the answer must include, or null. */
  readonly atLeast: number | null;
  /** Whether a read replica may answer (see `ReadOptions`). */
  readonly mayUseReplica?: boolean;
}

/** Answers reads in another process. Stops when `signal` is aborted. */
export type HeavyReader = (read: PlannedRead, signal?: AbortSignal) => Promise<CallAnswer>;

/** What answering a read needs. */
export interface ReadDependencies {
  readonly store: Pick<Store, "read">;
  readonly authenticator: Pick<Authenticator, "actorOf">;
  /** Missing in a separate process. */
  readonly clusterStatus?: ClusterStatus | null;
  /** Missing in a separate process. */
  readonly textIndex?: TextIndex | null;
  /** Missing in a separate process, which answers one read at a time. */
  readonly fairShare?: Pick<FairShare, "prepare">;
  readonly embedder?: Embedder | undefined;
  readonly blobs?: Pick<BlobStore, "unfinishedUploads" | "open"> | null;
  readonly slices: readonly Slice[];
  /** Missing in a separate process. */
  readonly publicUrl?: () => string;
  readonly upkeep?: Upkeep;
  readonly languageModels?: Pick<Models, "defaultName" | "host" | "nodeFiles">;
  /** Missing in a separate process, which sends nothing. */
  readonly mailer?: Pick<Mailer, "kind">;
  readonly mediaServer?: Pick<MediaServer, "url"> | null | undefined;
  /** Missing in a separate process. The caller has already checked. */
  readonly restoredCopy?: Pick<RestoredCopy, "demandOpen" | "closedSince">;
  /** Wraps the handler once the policy has allowed the read. It can skip `handle` if it already knows the output. */
  readonly reuse?: (
    context: HandlerContext,
    handle: (context: HandlerContext) => Promise<JsonValue>,
  ) => Promise<JsonValue>;
}

/** What the kernel looks at in the context of a read's handler. */
export interface HandlerContext extends Admitted {
  readonly now: ReadClock;
}

/** Answers a read, or throws like `call`. */
export async function answerRead(
  dependencies: ReadDependencies,
  operation: RegisteredOperation,
  read: PlannedRead,
  strong = false,
): Promise<CallAnswer> {
  const { store, slices, clusterStatus = null, mailer, restoredCopy } = dependencies;
  const { input, origin, now } = read;
  const options = {
    ...(read.atLeast === null ? {} : { atLeast: read.atLeast }),
    ...(strong ? { strong } : { mayUseReplica: read.mayUseReplica === true }),
  };
  const refuse = (error: unknown) => refuseIfUpdating(dependencies, error);
  const handle = async (context: HandlerContext) =>
    operation.output.parse(await operation.handle(context as never)) as JsonValue;
  const facts = await factsOf(dependencies, operation, read, options).catch(refuse);
  const { value, position } = await store
    .read(async (database) => {
      const { actor, found } = await admit(dependencies, database, operation, read);
      const db = tablesOf<never>(databaseFor(actor, database, slices, operation));
      const context = {
        input,
        actor,
        found,
        origin,
        now: new ReadClock(now),
        db,
        cluster: clusterStatus,
        slices,
        facts,
        sendsMail: mailer?.kind === "smtp",
        hasMediaServer: dependencies.mediaServer != null,
        closedSince: restoredCopy?.closedSince() ?? null,
      };
      return dependencies.reuse?.(context, handle) ?? handle(context);
    }, options)
    .catch(refuse);
  return { output: value, position, replayed: false };
}

/** What the read finds out before its snapshot, after the policy. The policy then decides again. */
async function factsOf(
  dependencies: ReadDependencies,
  operation: RegisteredOperation,
  read: PlannedRead,
  options: ReadOptions,
): Promise<unknown> {
  const { prepareRead } = operation;
  if (prepareRead === null) return undefined;
  const { store, textIndex, blobs } = dependencies;
  const { input, origin, now } = read;
  const { actor, found } = (
    await store.read((database) => admit(dependencies, database, operation, read), options)
  ).value;
  const context: Parameters<typeof prepareRead>[0] = {
    input: input as never,
    actor,
    found,
    origin,
    now,
    slices: dependencies.slices,
    textIndex: present(textIndex ?? null, `${operation.name} runs where there is an index`),
    embedder: dependencies.embedder ?? noEmbedder,
    files: present(blobs ?? null, `${operation.name} runs where there are files`),
    uploads: present(blobs ?? null, `${operation.name} runs where there are files`),
    publicUrl: present(dependencies.publicUrl, `${operation.name} runs where there is a transport`),
    upkeep: dependencies.upkeep ?? noUpkeep,
    defaultModel: dependencies.languageModels?.defaultName ?? null,
    modelFiles() {
      const { nodeFiles, host } = present(
        dependencies.languageModels,
        `${operation.name} runs where there are models`,
      );
      return { node: nodeFiles, chat: host.files };
    },
    read: async (work) =>
      (
        await store.read(
          (database) => work(tablesOf<never>(databaseFor(actor, database, dependencies.slices, operation))),
          options,
        )
      ).value,
  };
  return dependencies.fairShare?.prepare(operation.name, () => prepareRead(context)) ?? prepareRead(context);
}

/** Identifies the actor, on the same snapshot or transaction as the policy. */
export function identify(
  authenticator: Pick<Authenticator, "actorOf">,
  database: Database,
  { claims, internalActor, now }: Asker,
): Actor | Promise<Actor> {
  if (internalActor !== null) return internalActor;
  return claims === null ? anonymous : authenticator.actorOf(database, claims, now);
}

/** Who was let in, and what the policy found. */
export interface Admitted {
  readonly actor: Actor;
  readonly found: unknown;
}

/** Identifies the actor and checks the policy. Throws its refusal. */
export async function admit(
  {
    authenticator,
    restoredCopy,
    slices,
  }: Pick<ReadDependencies, "authenticator" | "restoredCopy" | "slices">,
  snapshot: Database,
  operation: RegisteredOperation,
  asked: Asker & { readonly input: JsonObject },
): Promise<Admitted> {
  const actor = await identify(authenticator, snapshot, asked);
  const database = databaseFor(actor, snapshot, slices, operation);
  restoredCopy?.demandOpen(operation, actor);
  const { input, now, origin } = asked;
  return {
    actor,
    found: (await authorize(operation, { actor, input, database, now, origin, slices })).found,
  };
}

/** Throws if the policy says no, or if the operation would change something that is closed. */
export async function authorize(
  operation: RegisteredOperation,
  question: GuardedQuestion,
): Promise<Permission> {
  const decision = await decideOperation(operation, question);
  if (!decision.allowed) throw refusalOfDecision(decision);
  if (operation.writes && decision.closed !== null) throw decision.closed;
  return decision;
}
