/**
 * The composition root is the only place that knows a node's engines, slices and transports. From top to bottom: the store
 * and files, the kernel, then the transports.
 */

import { existsSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { join } from "node:path";
import type { RateLimits } from "#api/http/rate-limits.ts";
import type { HttpAddress, HttpTransport } from "#api/http/server.ts";
import { type Clock, systemClock } from "#base/clock.ts";
import { type Random, systemRandom } from "#base/random.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import { createKeyring } from "#kernel/access/keyring.ts";
import { createTokenSealer } from "#kernel/access/tokens.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { type Kernel, openKernel } from "#kernel/kernel.ts";
import { pendingMigrations } from "#kernel/run/during-update.ts";
import { runnerMetrics } from "#slices/autograders/api.ts";
import { sealedAuthorityIn } from "#slices/cluster/api.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { predictionMetrics } from "#slices/predictions/api.ts";
import { backUp } from "./backup/back-up.ts";
import { backupFigures } from "./backup/last-backup.ts";
import { refuseUnfinishedRestore, removeScratchFolders } from "./backup/leftovers.ts";
import { aboutAlone } from "./cluster/about.ts";
import { admitRequests } from "./cluster/admit-request.ts";
import { createAnnouncer } from "./cluster/announce.ts";
import { createCheckup } from "./cluster/checkup.ts";
import { clusterFigures, unlessUnavailable } from "./cluster/figures.ts";
import { departureFrom, leaveCluster, untilRemoved } from "./cluster/leave.ts";
import { openMembership } from "./cluster/membership.ts";
import { handOver, logLeadership, openGroup } from "./cluster/open-group.ts";
import { keepCertificateFresh } from "./cluster/renewal.ts";
import { openControlSocket } from "./control-socket.ts";
import { createHeavyReaders } from "./heavy-reads/heavy-reader.ts";
import { jobFigures, type Load, loadOf } from "./load.ts";
import { masterKeyAt, masterKeysAt, requireSchoolKey } from "./master-key.ts";
import { conversions } from "./migrations/conversions.ts";
import { answerMove, untilSchoolIsHere, watchForDeparture } from "./move/node-side.ts";
import { openBlobs, requireSchoolFiles } from "./open-blobs.ts";
import { openLimiter, openOwnBus, openSharedBus } from "./open-bus.ts";
import { openDestinations, openDocumentReader, openMediaServer } from "./open-destinations.ts";
import { openSchoolEmbedder } from "./open-embedder.ts";
import { openMailer } from "./open-mailer.ts";
import { modelFilesIn, modelsOn, openModelHost } from "./open-models.ts";
import { openSchoolReranker } from "./open-reranker.ts";
import { openRunner } from "./open-runner.ts";
import { logArchiveKeepMs, openStore } from "./open-store.ts";
import { openTransports } from "./open-transports.ts";
import { openUpkeep } from "./open-upkeep.ts";
import { type Helpers, startHelpers } from "./processes/supervisor.ts";
import { daysLeft, openServedCertificate, type ServedCertificate } from "./served-certificate.ts";
import type { Config } from "./settings/config.ts";
import { servesPackages } from "./settings/content-host.ts";
import { type DataPaths, dataPathsOf } from "./settings/data-paths.ts";
import { drainMsOf, needsOfRoles } from "./settings/roles.ts";
import { slices } from "./slices.ts";
import { buildVersion } from "./version.ts";

export interface NodeDependencies {
  readonly config: Config;
  readonly log: Log;
  /** The built web app, or null for a node without pages. */
  readonly webRoot: string | null;
  /** The name in the node's own address. Default: the host that it listens on. */
  readonly hostName?: string | undefined;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Other rate limits, for measurements. */
  readonly limits?: RateLimits;
  /** Other slices, for proofs. */
  readonly slices?: readonly Slice[];
}

export interface Addresses {
  readonly http: HttpAddress;
  readonly grpc: { readonly host: string; readonly port: number };
}

export interface Node {
  readonly kernel: Kernel;
  readonly publicUrl: () => string;
  /** Resolves with the reason once this node should stop: it has left its cluster, or the school has moved. */
  readonly left: Promise<string>;
  /** Aborted when the node begins to close. */
  readonly closing: AbortSignal;
  /** How long `close` waits for the load balancer before it closes the ports. */
  readonly drainMs: number;
  /** Opens the transports that its roles need. Null without the role web: then it has no address for people or programs. */
  listen(): Promise<Addresses | null>;
  /** Starts background work if its roles include it. */
  start(): void;
  /** Reads the TLS certificate again, which can change while the node is running. */
  reload(): Promise<void>;
  /** Makes another node the leader, accepts no more requests, finishes the current ones, and closes everything. */
  close(): Promise<void>;
}

/** Opens a node. The schema is up to date, and only the port for other nodes is open. */
export async function openNode(dependencies: NodeDependencies): Promise<Node> {
  const { config, log } = dependencies;
  const clock = dependencies.clock ?? systemClock;
  const random = dependencies.random ?? systemRandom;
  const paths = dataPathsOf(config);
  const needs = needsOfRoles(config.roles);
  const left = Promise.withResolvers<string>();
  const noteDeparture = departureFrom(paths.cluster, clock);
  const depart = () =>
    noteDeparture().then(() => left.resolve("this node is no longer a member of its cluster"));
  // Everything that is opened is closed again in reverse order, when a later step fails or the node stops.
  const opened: (() => Promise<void> | void)[] = [];
  const closing = new AbortController();
  const closeAll = async () => {
    closing.abort();
    const failures: unknown[] = [];
    for (const close of opened.splice(0).reverse()) {
      try {
        await close();
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) throw new AggregateError(failures, "not everything could be closed");
  };

  try {
    refuseUnfinishedRestore(paths.data);
    const isKeyThere = existsSync(paths.masterKey);
    const masterKey = await masterKeyAt({
      file: paths.masterKey,
      random,
      isSchoolNew: isNew(config, paths),
    });
    const masterKeys = masterKeysAt(paths.masterKey);
    const seen: { cluster: Cluster | null } = { cluster: null };
    const membership = await openMembership({
      config,
      paths,
      masterKey,
      masterKeys,
      clock,
      random,
      log,
      cluster: () => seen.cluster,
    });
    if (membership !== null) opened.push(() => membership.transport.close());
    const sharedBus = await openSharedBus({ config, masterKey, clock, random, log });
    if (sharedBus !== null) opened.push(() => sharedBus.close());
    const store = await openStore({
      config,
      folder: paths.store,
      membership,
      bus: sharedBus,
      clock,
      random,
      log,
    });
    opened.push(() => store.close());
    store.cluster?.setStarting(true);
    if (store.engine === "sqlite") await removeScratchFolders(paths.data);
    await untilSchoolIsHere(store, membership !== null, log);
    opened.push(watchForDeparture(store, clock, left.resolve));
    const { cluster } = store;
    seen.cluster = cluster;
    const ownBlobs = await openBlobs({ config, store, masterKeys, clock, random, log });
    opened.push(() => ownBlobs.close());
    const group =
      membership === null || cluster === null || "folder" in ownBlobs
        ? null
        : openGroup(membership, cluster, ownBlobs, log);
    const blobs: BlobStore = group?.blobs.store ?? ownBlobs;
    if (group !== null && cluster !== null) {
      opened.push(logLeadership(cluster, log));
      const watching = new AbortController();
      opened.push(() => watching.abort());
      untilRemoved({ cluster, clock, signal: watching.signal })
        .then(async (isRemoved) => {
          if (isRemoved) await depart();
        })
        .catch(left.reject);
    }

    let address: HttpAddress | null = null;
    let isDraining = false;
    let certificate: ServedCertificate | null = null;
    const publicUrl = () => config.publicUrl ?? address?.url ?? "";
    const diskSpace = () => diskSpaceOf(paths.data);
    const tokens = createTokenSealer({ keyring: createKeyring({ store, masterKey, clock, random }), random });
    const heavyReaders = createHeavyReaders({
      source:
        config.databaseUrl === null
          ? { engine: "sqlite", folder: paths.store }
          : { engine: "postgres", url: config.databaseUrl, replicaUrls: config.databaseReplicaUrls },
      textKeys: masterKeys.texts,
      clock,
      log,
    });
    opened.push(() => heavyReaders.close());
    const modelFiles = modelFilesIn(config, clock);
    opened.push(() => modelFiles.close());
    const modelHost = await openModelHost(config, clock, modelFiles);
    opened.push(() => modelHost.close());
    const mailer = openMailer(config);
    opened.push(() => mailer.close());
    const destinations = openDestinations(config);
    opened.push(() => destinations.kafka?.close());
    const textIndex = openTextIndex({ folder: paths.textIndex, clock });
    opened.push(() => textIndex.close());
    const embedder = openSchoolEmbedder(config, {
      clock,
      store,
      tokens,
      modelFiles,
      onProblem: (problem) => log("warn", "search works by words only", { problem }),
    });
    opened.push(() => embedder.close());
    const reranker = openSchoolReranker(store, modelFiles, {
      clock,
      threads: config.embeddingThreads,
      onProblem: (problem) => log("warn", "the tutor works without its reranker", { problem }),
    });
    opened.push(() => reranker.close());
    const peers = group?.peers ?? null;
    const bus = sharedBus ?? openOwnBus(cluster, peers);
    if (sharedBus === null) opened.push(() => bus.close());
    let helpers: Helpers | null = null;
    const kernel = await openKernel({
      store,
      bus,
      blobs,
      documents: openDocumentReader(config),
      mailer,
      ...destinations,
      mediaServer: openMediaServer(config),
      runner: openRunner(config, log),
      textIndex,
      embedder,
      reranker,
      slices: dependencies.slices ?? slices,
      conversions,
      authenticator: createAuthenticator(tokens),
      tokens,
      textKeys: masterKeys.texts,
      limiter: openLimiter(config, bus, clock),
      hasSearchAndModels: needs.searchAndModels,
      isDraining: () => isDraining,
      clock,
      random,
      publicUrl,
      servesPackages: servesPackages(config),
      log,
      languageModels: modelsOn(modelHost, { config, clock, log, nodeFiles: modelFiles }),
      heavyReader: heavyReaders.read,
      jobHost: (...job) => helpers?.runJob(...job) ?? null,
      group,
      diskSpace,
      certificateExpiresAt: () => certificate?.expiresAt() ?? null,
      upkeep: openUpkeep({ config, store, blobs, clock, log }),
      logArchive: config.logArchive === null ? null : { keepMs: logArchiveKeepMs(config) },
    });
    opened.push(() => kernel.close());
    await requireSchoolKey(store, masterKeys, { file: paths.masterKey, isMadeNow: !isKeyThere });
    await requireSchoolFiles(ownBlobs, { config, store, log });
    const announcer = cluster === null ? null : createAnnouncer({ cluster, peers, clock, log });
    if (announcer !== null) opened.push(() => announcer.close());
    if (membership !== null) {
      const { fingerprint } = membership.admission;
      membership.transport.admitWith(admitRequests({ config, kernel, masterKey, fingerprint, clock }));
      opened.push(
        keepCertificateFresh({
          nodeId: membership.stored.identity.nodeId,
          folder: paths.cluster,
          credentials: membership.stored.credentials,
          admission: membership.admission,
          sealedAuthority: () => sealedAuthorityIn(store),
          use: (credentials) => membership.transport.useCredentials(credentials),
          clock,
          log,
        }),
      );
    }
    if (config.databaseUrl === null && cluster !== null) {
      const backUpNow = () =>
        backUp({ store, blobs, scratchFolder: paths.data, version: buildVersion(), now: clock.now() });
      const checkup = createCheckup({ kernel, cluster, peers, clock });
      const control = await openControlSocket({
        dataFolder: paths.data,
        backUp: backUpNow,
        answerers: {
          checkup: async () => (await checkup()).map((finding) => ({ ...finding })),
          move: answerMove(store, blobs),
          async leave() {
            await leaveCluster({ kernel, cluster, clock });
            await depart();
            return null;
          },
        },
        log,
      });
      if (control !== null) opened.push(() => control.close());
    }
    const fleet =
      sharedBus &&
      (await (
        await import("./fleet/join-fleet.ts")
      ).joinFleet({ config, kernel, bus: sharedBus, clock, log, diskSpace }));

    let httpPort: number | null = null;
    const load = (): Load => loadOf(kernel, helpers);
    if (fleet !== null) opened.push(() => fleet.close());
    const drainMs = drainMsOf(config);

    return {
      kernel,
      publicUrl,
      drainMs,
      left: left.promise,
      closing: closing.signal,
      async listen() {
        if (needs.serves !== "monitoring" && config.tlsCert !== null && config.tlsKey !== null) {
          const files = { cert: config.tlsCert, key: config.tlsKey };
          certificate = await openServedCertificate({ files, clock, log });
          opened.push(() => certificate?.close());
        }
        const tls = () => certificate?.pair ?? null;
        const { webRoot, limits, hostName } = dependencies;
        const transports = await openTransports({
          kernel,
          bus,
          config,
          log,
          clock,
          random,
          webRoot,
          limits,
          hostName,
          tls: tls(),
          // A single node loads gRPC at the first call, because many schools never use it. In a cluster, that pause could cause
          // an election.
          isGrpcLazy: membership === null,
          async figures() {
            const predictions = await unlessUnavailable(
              store.read((database) => predictionMetrics(database, kernel.services.slices)),
            );
            const { sockets, socketsMax } = load();
            return {
              sockets,
              sockets_max: socketsMax,
              ...(await jobFigures(store, clock.now())),
              ...(await fleet?.figures()),
              ...predictions?.value,
              ...(await unlessUnavailable(runnerMetrics(store))),
              ...(await unlessUnavailable(backupFigures(store, paths, clock.now()))),
              ...(await unlessUnavailable(
                pendingMigrations(store, slices).then((count) => ({ migrations_pending: count })),
              )),
              ...helpers?.figures(),
              ...(cluster === null ? {} : await clusterFigures(kernel, await diskSpace())),
              ...(certificate === null
                ? {}
                : { tls_certificate_days_left: daysLeft(certificate.expiresAt(), clock.now()) }),
              ...(config.domain === null
                ? {}
                : { tls_renewal_failing: Number((await kernel.services.upkeep.renewalFailure()) !== null) }),
            };
          },
        });
        opened.push(async () => void (await Promise.all([helpers?.close(), transports.close()])));
        if (needs.serves === "monitoring") {
          httpPort = await listenForMonitoring(transports.http, log);
          return null;
        }
        address = await transports.http.listen();
        httpPort = address.port;
        const grpc = needs.serves === "everything" ? await transports.grpc.start() : null;
        certificate?.onChange(transports.setCertificate);
        const count = (config.processes ?? 1) - 1;
        const setup = {
          config: { ...config, publicUrl: publicUrl() },
          masterKey,
          webRoot,
          limits,
          busNode: bus.node,
        };
        if (count > 0)
          helpers = startHelpers({
            count,
            setup,
            kernel,
            bus,
            transports,
            heavyRead: heavyReaders.read,
            tls,
            isDraining: () => isDraining,
            clock,
            log,
          });
        if (drainMs > 0)
          opened.push(async () => {
            isDraining = true;
            fleet?.drain();
            await new Promise<void>((resolve) => void clock.after(drainMs, resolve));
          });
        if (grpc === null) {
          log("info", "listening for live updates and rooms", { http: address });
          return null;
        }
        const listening = { httpUrl: address.url, grpc };
        announcer?.announce(membership?.listensAt(listening) ?? aboutAlone(config, listening));
        // Runs first when the node closes, so that its last requests still find a leader.
        if (cluster !== null) opened.push(() => handOver(cluster, clock, log));
        return { http: address, grpc };
      },
      start() {
        cluster?.setStarting(false);
        if (needs.background) kernel.start();
        else if (needs.searchAndModels) kernel.startLocalWork();
        fleet?.start({ port: httpPort, load });
      },
      async reload() {
        await certificate?.reload();
      },
      close: closeAll,
    };
  } catch (error) {
    await closeAll();
    throw error;
  }
}

/** Returns the port. A worker that shares its settings with a web node on the same machine works without one. */
async function listenForMonitoring(transport: HttpTransport, log: Log): Promise<number | null> {
  try {
    const http = await transport.listen();
    log("info", "listening for health checks and metrics", { http });
    return http.port;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    log("warn", "this worker has no health checks or metrics, because its http-port is in use");
    return null;
  }
}

/** Whether the school has no secrets yet. A node that joined got the school's key from the cluster. */
function isNew(config: Config, paths: DataPaths): boolean {
  if (config.databaseUrl !== null) return true;
  return !existsSync(join(paths.store, "CURRENT")) && !existsSync(paths.clusterNote);
}

async function diskSpaceOf(folder: string): Promise<{ readonly freeBytes: number; readonly bytes: number }> {
  const { bavail, blocks, bsize } = await statfs(folder);
  return { freeBytes: bavail * bsize, bytes: blocks * bsize };
}
