/**
 * The kernel, which every feature builds on. It updates the schema, answers calls, and runs subscribers, jobs and
 * schedules.
 */

import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { createIdSource } from "#base/ids.ts";
import type { JsonObject, JsonValue, Serializable } from "#base/json.ts";
import type { Random } from "#base/random.ts";
import type { BlobStat, BlobStore } from "#engines/blobs/port.ts";
import { createMemoryBus } from "#engines/bus/memory.ts";
import type { Bus } from "#engines/bus/port.ts";
import { asCaller, background as lyceumItself } from "#engines/caller.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import type { Keys } from "#engines/encryption/keys.ts";
import type { Models } from "#engines/language-models/models.ts";
import type { Mailer } from "#engines/mail/port.ts";
import { createOutbound } from "#engines/outbound/outbound.ts";
import { noReranker, type Reranker } from "#engines/reranker/port.ts";
import type { Store } from "#engines/store/port.ts";
import type { TextIndex } from "#engines/text-index/port.ts";
import { type Authenticator, notingUse } from "./access/authenticator.ts";
import { createLastUse } from "./access/last-use.ts";
import { closedMessage, copyIdOf, watchRestoredCopy } from "./access/restored-copy.ts";
import { madeUpKey } from "./audit/idempotency-records.ts";
import type { ForwardedCall } from "./cluster/forwarded-call.ts";
import type { Group } from "./cluster/group.ts";
import type { Background } from "./cluster/leader-work.ts";
import { followLeadership, type Leadership } from "./cluster/leadership.ts";
import { createNodeReports, type DiskSpace, type NodeReport } from "./cluster/node-reports.ts";
import { arriveMsMax, createReadiness } from "./cluster/readiness.ts";
import { createRouter } from "./cluster/router.ts";
import { noUpkeep, type Upkeep } from "./cluster/upkeep.ts";
import { type Actor, actorKey } from "./declare/actor.ts";
import type { Log } from "./declare/log.ts";
import type { AttemptLimiter, DocumentReader, Services, TokenSealer } from "./declare/services.ts";
import type { Slice } from "./declare/slice.ts";
import { storeWithTextKeys } from "./encryption/encrypted-texts.ts";
import { createPeerKeys } from "./encryption/peer-keys.ts";
import { hasOnlyCopies } from "./files/only-copies.ts";
import { type CountDownload, createOpenDownloads } from "./files/open-downloads.ts";
import type { JobHost, JobReports, PlannedJob } from "./jobs/run-job.ts";
import { runJob } from "./jobs/run-job.ts";
import { createLive, type Live } from "./live/live.ts";
import { ReadCache } from "./reads/read-cache.ts";
import { createRooms, type Rooms } from "./rooms/rooms.ts";
import { clusterWork, nodeWork } from "./run/background.ts";
import {
  admission,
  type CallAnswer,
  type CallDependencies,
  type CallRequest,
  call,
  callAs,
  callHere,
  command,
  demandStillGiven,
  type Redeemed,
  redeem,
  ticketedRead,
  whoIs,
  whoUploads,
} from "./run/call.ts";
import { CallQueue } from "./run/call-queue.ts";
import { callForEndpoint, type EndpointCall } from "./run/endpoint-call.ts";
import { createFairShare } from "./run/fair-share.ts";
import type { HeavyReader } from "./run/read.ts";
import type { GivenFile, StillGiven, TicketedRead } from "./run/read-tickets.ts";
import { createRegistry, type RegisteredOperation, type Registry } from "./run/registry.ts";
import { callerOfSession, createKnownCallers, screenBody } from "./run/screening.ts";
import { tracedStore } from "./run/traced.ts";
import { Turns } from "./run/turns.ts";
import { readInstants, timeZoneOf } from "./run/typed-instants.ts";
import { storeFollowedBy, waitForTables } from "./run/waiting-slices.ts";
import { watchWaitingWork } from "./run/waiting-work.ts";
import { ConversionFailed, type Conversions, storeAfterConversions } from "./schema/conversions.ts";
import { createOpenStreams } from "./streams/open-streams.ts";
import { runStream, type StreamAnswer } from "./streams/run-stream.ts";
import { migrationsOf } from "./tables.ts";

export interface KernelDependencies {
  readonly store: Store;
  readonly blobs: BlobStore;
  readonly documents: DocumentReader;
  readonly mailer: Mailer;
  /** Makes requests to other servers. By default, it only calls the public internet. */
  readonly outbound?: Services["outbound"];
  readonly websiteOutbound?: Services["websiteOutbound"];
  readonly kafka?: Services["kafka"] | undefined;
  readonly mlflow?: Services["mlflow"] | undefined;
  readonly mediaServer?: Services["mediaServer"] | undefined;
  readonly runner?: Services["runner"] | undefined;
  readonly textIndex: TextIndex;
  /** The embedding model. Without it, search only matches keywords. */
  readonly embedder?: Embedder | undefined;
  readonly reranker?: Reranker | undefined;
  readonly slices: readonly Slice[];
  /** What the migrations of these slices can leave to code, by name. */
  readonly conversions?: Conversions;
  readonly authenticator: Authenticator;
  readonly tokens: TokenSealer;
  /** The keys for the columns that are encrypted. */
  readonly textKeys: Keys;
  readonly limiter: AttemptLimiter;
  readonly clock: Clock;
  readonly random: Random;
  readonly publicUrl: () => string;
  readonly servesPackages?: boolean;
  readonly log: Log;
  /** Answers long reads in a separate process. Null to use this one. */
  readonly heavyReader: HeavyReader | null;
  /** What a node of a cluster adds. Missing for a single node and with PostgreSQL. */
  readonly group?: Group | null;
  /** The message bus between processes. By default, it reaches no other process. */
  readonly bus?: Bus;
  readonly languageModels: Models;
  /** Free disk space, to show to people. */
  readonly diskSpace?: DiskSpace | null;
  /** When the TLS certificate expires, in milliseconds UTC. Null without one. */
  readonly certificateExpiresAt?: () => number | null;
  readonly upkeep?: Upkeep;
  /** The log archive from the settings, if there is one. */
  readonly logArchive?: Services["logArchive"];
  /** False on a node that only holds sockets. Default: true. */
  readonly hasSearchAndModels?: boolean;
  /** Whether the node is about to stop, and waits for the load balancer to notice. */
  readonly isDraining?: () => boolean;
  /** Takes the work of jobs out of the main process. */
  readonly jobHost?: JobHost;
  /** Only in a helper process, which runs no commands and claims no jobs. */
  readonly mainProcess?: MainProcess;
}

/** What the kernel of a node's main process does for the kernels of its helper processes. */
export interface MainProcess {
  command(call: ForwardedCall): Promise<CallAnswer>;
  replicateFile(file: BlobStat): Promise<void>;
  readonly nodeReports: () => ReadonlyMap<string, NodeReport>;
}

export interface Kernel {
  readonly registry: Registry;
  readonly store: Store;
  readonly services: Services;
  /** Tells open pages what has changed. */
  readonly live: Live;
  readonly rooms: Rooms;
  readonly callQueue: Pick<CallQueue, "figures">;
  /** An id that sorts after all earlier ids of this node. */
  newId(now: number): string;
  /** Answers a request. Throws `Refusal`, `Unavailable`, or anything else for a bug. */
  call(request: CallRequest): Promise<CallAnswer>;
  /** Starts a streamed answer. Throws like `call`. */
  stream(request: CallRequest): Promise<StreamAnswer>;
  /** Ends all streams within a few seconds and refuses new ones. Otherwise closing transports would wait for them. */
  drainStreams(): Promise<void>;
  /** Checks who asks and whether they may, without doing it. For transports that accept files first. */
  admit(request: CallRequest): Promise<Actor>;
  /** Transports call this before they parse a body of `bytes`. Refuses a large one from someone who needs to sign in. */
  screenBody(
    operation: RegisteredOperation,
    sender: Pick<CallRequest, "token" | "origin" | "signal">,
    bytes: number,
  ): Promise<number>;
  /** Runs a transport's own work, outside any operation, within this person's share of the thread. */
  inShareOf<T>(actor: Actor, work: () => Promise<T>): Promise<T>;
  /** Who a token belongs to. */
  authenticate(token: string | null): Promise<Actor>;
  /** The same, but refuses people who can only read. For transports that accept files before a call. */
  identify(token: string | null): Promise<Actor>;
  /** Describes a read that was answered at `position`, so that links to its files can repeat it without the token. */
  ticketedRead(
    request: Pick<CallRequest, "operation" | "input" | "token">,
    position: number,
  ): Promise<TicketedRead>;
  /** Refuses if the person can no longer get this file from this read. */
  demandStillGiven(file: GivenFile): Promise<StillGiven>;
  /** Answers the read of a ticket, with the session's current rights. */
  redeem(ticket: string, asked: Pick<CallRequest, "requestId" | "origin" | "signal">): Promise<Redeemed>;
  /** Transports call this before they send a file or an archive. */
  readonly countDownload: CountDownload;
  /** Converts times in the input from text to numbers. For transports that accept text. */
  readInstants(operation: RegisteredOperation, input: JsonValue): Promise<JsonValue>;
  /** Runs an operation as Lyceum itself, for startup, schedules and the node's command line. */
  callAs(actor: Extract<Actor, { kind: "system" }>, operation: string, input: JsonValue): Promise<CallAnswer>;
  /** Runs an operation for an endpoint. */
  callForEndpoint(asked: EndpointCall): Promise<CallAnswer>;
  readonly forHelpers: MainProcess;
  /** In a helper: does the work of a job whose lease the main process holds. */
  runJob(planned: PlannedJob, reports: JobReports, signal: AbortSignal): Promise<Serializable>;
  /** Why requests should go to another node right now, or null. */
  unready(): string | null;
  /** Whether this node has been told to stop, and is only waiting for the load balancer to notice. */
  isDraining(): boolean;
  /** Starts the background work: subscribers, jobs and schedules. Some of it runs only on the leader. */
  start(): void;
  /** Starts only the care of this node's own files, such as its search index and models. For a node that runs no jobs. */
  startLocalWork(): void;
  /** Does all pending background work. For tests, which don't call `start`. */
  settle(): Promise<void>;
  /** Stops the background work. The caller closes the store and the blobs. */
  close(): Promise<void>;
}

/** Takes the time when a request was read as its arrival, without correcting for a pause of this process. */
const asRead = (readAt: number) => readAt;

/** Updates the schema and returns the kernel. Nothing runs yet. */
export async function openKernel(given: KernelDependencies): Promise<Kernel> {
  const waiting = waitForTables(given.slices);
  const followed = storeFollowedBy(tracedStore(given.store), waiting);
  const withKeys = storeWithTextKeys(followed, given.textKeys);
  const migrations = migrationsOf(given.slices);
  const isMain = given.mainProcess === undefined;
  const dependencies = {
    ...given,
    slices: waiting.slices,
    store: storeAfterConversions({ ...given, store: withKeys, migrations, mayConvert: isMain }),
  };
  const { store, blobs, tokens, limiter, documents, mailer, textIndex, publicUrl, clock, random } =
    dependencies;
  const registry = createRegistry(given.slices);
  if (isMain) await store.migrate(migrations);
  // Slices wait until a read has seen their tables, and that read waits for conversions. A node that is catching up can't read
  // yet, and learns of both later.
  await store
    .read(async () => {})
    .catch((error: unknown) => {
      if (error instanceof ConversionFailed) throw error;
    });
  const restoredCopy = await watchRestoredCopy(store);
  const { cluster } = store;
  const group = dependencies.group ?? null;
  const lastUse = createLastUse({ cluster, peers: group?.peers ?? null });
  const masterKeyIds = () => dependencies.textKeys.all().map(({ id }) => id);
  const readCache = new ReadCache();
  const services: Services = {
    blobs,
    tokens,
    masterKeyIds,
    peerMasterKeys: createPeerKeys(cluster, group?.peers ?? null, masterKeyIds),
    limiter,
    documents,
    mailer,
    outbound: dependencies.outbound ?? createOutbound({ networks: [] }),
    websiteOutbound: dependencies.websiteOutbound ?? createOutbound({ networks: [], allowsHttp: true }),
    kafka: dependencies.kafka ?? null,
    mlflow: dependencies.mlflow ?? null,
    mediaServer: dependencies.mediaServer ?? null,
    runner: dependencies.runner ?? null,
    textIndex,
    embedder: dependencies.embedder ?? noEmbedder,
    reranker: dependencies.reranker ?? noReranker,
    publicUrl,
    cluster,
    admission: group?.admission ?? null,
    replicateFile:
      dependencies.mainProcess?.replicateFile ?? (group === null ? null : (file) => group.blobs.ensure(file)),
    hasOnlyCopies:
      group === null ? null : (nodeId) => hasOnlyCopies({ store, replicas: group.blobs }, nodeId),
    lastUse,
    languageModels: dependencies.languageModels,
    command: async ({ name }, input) =>
      (await kernel.callAs({ kind: "system", name: "job" }, name, input as JsonValue)).output as never,
    leaveNoTraceOf(deletedAt) {
      readCache.clear();
      store.leaveNoTraceOf(deletedAt);
    },
    servesPackages: dependencies.servesPackages ?? true,
    upkeep: dependencies.upkeep ?? noUpkeep,
    logArchive: dependencies.logArchive ?? null,
    restoredCopy: { closedSince: restoredCopy.closedSince, copyId: copyIdOf(store) },
    slices: dependencies.slices,
    schemaKnown: migrations.length,
  };
  const newId = createIdSource(random);
  const leadership = cluster === null ? null : followLeadership(cluster, clock);
  const reports =
    cluster === null
      ? null
      : createNodeReports({
          cluster,
          store,
          peers: group?.peers ?? null,
          diskSpace: dependencies.diskSpace ?? null,
          certificateExpiresAt: dependencies.certificateExpiresAt ?? (() => null),
          clock,
        });
  const nodeReports = dependencies.mainProcess?.nodeReports ?? reports?.all ?? (() => new Map());
  const readiness =
    leadership === null || cluster === null
      ? null
      : createReadiness({ store, cluster, leadership, reports: nodeReports, clock });
  await readiness?.arrived(arriveMsMax);
  const callQueue = new CallQueue(dependencies);
  const turns = new Turns(clock);
  const ofBackground = { ...dependencies, store: callQueue.afterCalls(turns.linedUp(store)) };
  const localWork = isMain ? nodeWork({ dependencies: ofBackground, services, leadership }) : null;
  const background: readonly Background[] =
    localWork !== null
      ? [
          await clusterWork({ dependencies: ofBackground, services, leadership, restoredCopy, callQueue }),
          localWork,
          ...(reports === null ? [] : [reports]),
        ]
      : [];

  const clusterStatus = cluster === null ? null : { view: () => cluster.view(), reports: nodeReports };
  const live = createLive({ ...dependencies, restoredCopy, clusterStatus, readCache }, registry, callQueue);
  const bus = dependencies.bus ?? createMemoryBus();
  const streams = createOpenStreams(clock, bus);
  const rooms = createRooms({
    ...dependencies,
    restoredCopy,
    bus,
    leadership,
    canOwn: isMain,
    callerOf: (claims) => callerOfSession(callDependencies, claims),
  });

  const kernel: Kernel = {
    registry,
    store,
    newId,
    services,
    live,
    rooms,
    callQueue,
    call: (request) => call(kernel, callDependencies, request),
    stream: (request) => runStream(kernel, callDependencies, streams, request),
    drainStreams: streams.drain,
    admit: async (request) => (await admission(kernel, callDependencies, request)).actor,
    ticketedRead: (request, position) => ticketedRead(kernel, callDependencies, request, position),
    demandStillGiven: (file) => demandStillGiven(kernel, callDependencies, file),
    redeem: (ticket, asked) => redeem(kernel, callDependencies, ticket, asked),
    countDownload: createOpenDownloads(),
    screenBody: (operation, sender, bytes) => screenBody(callDependencies, operation, sender, bytes),
    inShareOf: (actor, work) => asCaller(actorKey(actor), () => fairShare.run(work)),
    authenticate: (token) => whoIs(callDependencies, token),
    identify: (token) => whoUploads(callDependencies, token),
    readInstants(operation, input) {
      let timeZone: Promise<string> | undefined;
      return readInstants(operation.input, input, () => {
        timeZone ??= timeZoneOf(dependencies, input as JsonObject);
        return timeZone;
      });
    },
    callAs: (actor, operation, input) =>
      asCaller(lyceumItself, () =>
        callAs(kernel, callDependencies, actor, {
          operation,
          input,
          token: null,
          idempotencyKey: null,
          atLeast: null,
          requestId: `internal:${actor.name}`,
          origin: { transport: "internal", address: null, agent: null },
        }),
      ),
    callForEndpoint: (asked) => callForEndpoint(kernel, callDependencies, asked),
    forHelpers: {
      // The helper has read the request, so a pause of this process says nothing about when it arrived.
      command: (asked) => command(kernel, { ...callDependencies, earliestArrival: asRead }, asked),
      replicateFile: async (file) => services.replicateFile?.(file),
      nodeReports,
    },
    runJob(planned, reports, signal) {
      const job = dependencies.slices
        .flatMap(({ jobs = [] }) => jobs)
        .find(({ name }) => name === planned.name);
      return runJob(present(job, "both processes have the same jobs"), planned, reports, {
        store,
        clock,
        services,
        signal,
      });
    },
    isDraining: () => dependencies.isDraining?.() === true,
    unready() {
      if (kernel.isDraining()) return "This node is stopping. Use another one.";
      return readiness?.unready() ?? (restoredCopy.closedSince() === null ? null : closedMessage);
    },
    start() {
      for (const each of background) each.start();
    },
    startLocalWork: () => localWork?.start(),
    async settle() {
      for (const each of background) await each.settle();
    },
    async close() {
      await Promise.all([live.close(), rooms.close()]);
      for (const each of background) await each.close();
      restoredCopy.close();
      readiness?.close();
      leadership?.close();
    },
  };
  const isMember = (id: string) => cluster?.view().nodes.some((node) => node.id === id) ?? false;
  const fairShare = createFairShare(store, clock, callQueue);
  const callDependencies: CallDependencies = {
    ...dependencies,
    store: fairShare.store,
    fairShare,
    callQueue,
    waitingWork: watchWaitingWork({
      ...dependencies,
      fairShare,
      group: group && leadership && { peers: group.peers, leadership, isMember },
    }),
    readCache,
    turns,
    earliestArrival: clock.watchPauses?.() ?? asRead,
    knownCallers: createKnownCallers(),
    restoredCopy,
    authenticator: notingUse(dependencies.authenticator, lastUse),
    clusterStatus,
    membership:
      leadership === null || readiness === null
        ? null
        : { leadership, readiness, router: group === null ? null : routerOf(group, leadership) },
  };

  function routerOf({ peers }: Group, leads: Leadership) {
    return createRouter({
      leadership: leads,
      peers,
      clock,
      log: dependencies.log,
      isMember,
      newKey: () => madeUpKey(newId(clock.now())),
      here: (forwarded) => callHere(kernel, callDependencies, forwarded),
    });
  }
  return kernel;
}
