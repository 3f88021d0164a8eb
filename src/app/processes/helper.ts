/** The program of a helper process. It has the same transports and kernel as the main process, but its engines call the main process. */

import { flushCompileCache } from "node:module";
import { type Server, Socket } from "node:net";
import { backlog } from "#api/http/server.ts";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { endWithParent } from "#base/workers/process.ts";
import { type Measurement, onMeasurement } from "#engines/telemetry/measurements.ts";
import { createKeyring } from "#kernel/access/keyring.ts";
import { createTokenSealer } from "#kernel/access/tokens.ts";
import type { JobReports } from "#kernel/jobs/run-job.ts";
import { openKernel } from "#kernel/kernel.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { openStoreToRead } from "../heavy-reads/read-store.ts";
import { createLog } from "../log.ts";
import { masterKeysAt } from "../master-key.ts";
import { openLimiter } from "../open-bus.ts";
import { openDestinations, openDocumentReader, openMediaServer } from "../open-destinations.ts";
import { openMailer } from "../open-mailer.ts";
import { modelFilesIn, modelsOn } from "../open-models.ts";
import { openRunner } from "../open-runner.ts";
import { openTransports } from "../open-transports.ts";
import { openUpkeep } from "../open-upkeep.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { needsOfRoles } from "../settings/roles.ts";
import { slices } from "../slices.ts";
import { openTracing } from "../telemetry/open-tracing.ts";
import { buildVersion } from "../version.ts";
import { openChannel } from "./channel.ts";
import { helperBlobs } from "./helper-blobs.ts";
import { helperBus } from "./helper-bus.ts";
import { helperModels } from "./helper-models.ts";
import { helperStore } from "./helper-store.ts";
import { applyMemoryLimit } from "./memory-limit.ts";
import type { HelperServices, MainServices, PortMessage } from "./protocol.ts";

/** How many database connections a helper has for reads. PostgreSQL allows few, and one process can't keep many busy. */
const readersMax = 4;

if (process.argv[2] !== buildVersion())
  throw new Error("Lyceum was updated while this node was running. Restart the node.");
// A terminal signals all processes. The main process decides what happens.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
// Without this, a busy helper could outlive the main process and block its ports.
void endWithParent();
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));

const main = openChannel<MainServices>(process, (): HelperServices => services);
const node = main.remote("node");
const { config, masterKey, webRoot, limits, busNode, storage, state: first } = await node.setup();
const log = createLog(config.logLevel);
applyMemoryLimit(config, log);
const measurements: Measurement[] = [];
onMeasurement((measurement) => measurements.push(measurement));
const tracing = await openTracing(config, log);
const reader = await openStoreToRead(
  config.databaseUrl === null
    ? { engine: "sqlite", folder: dataPathsOf(config).store }
    : { engine: "postgres", url: config.databaseUrl, replicaUrls: config.databaseReplicaUrls, readersMax },
);
const { store, commits, state, update } = helperStore({ main, reader, state: first, clock });
const paths = dataPathsOf(config);
const masterKeys = masterKeysAt(paths.masterKey);
const { blobs, uploads } = helperBlobs(
  main,
  { shared: storage, folder: paths.blobs, keys: masterKeys.files },
  log,
);
const { bus, inbox } = helperBus(main, busNode);
const { modelHost, answers } = helperModels(node, main.remote("chatFiles"));
const tokens = createTokenSealer({ keyring: createKeyring({ store, masterKey, clock, random }), random });
const kernel = await openKernel({
  store,
  bus,
  blobs,
  documents: openDocumentReader(config),
  ...openDestinations(config),
  mailer: openMailer(config),
  mediaServer: openMediaServer(config),
  runner: openRunner(config, log),
  textIndex: main.remote("textIndex", {
    get knownPosition() {
      return state().indexPosition;
    },
  }),
  embedder: main.remote("embedder"),
  reranker: main.remote("reranker"),
  slices,
  authenticator: createAuthenticator(tokens),
  tokens,
  textKeys: masterKeys.texts,
  limiter: openLimiter(config, bus, clock),
  hasSearchAndModels: needsOfRoles(config.roles).searchAndModels,
  isDraining: () => state().isDraining,
  clock,
  random,
  publicUrl: () => config.publicUrl ?? "",
  log,
  languageModels: modelsOn(modelHost, { config, clock, log, nodeFiles: modelFilesIn(config, clock) }),
  upkeep: openUpkeep({ config, store, blobs, clock, log }),
  heavyReader: node.heavyRead,
  mainProcess: {
    command: ({ request: { signal, ...request }, ...call }) => node.command({ ...call, request }, signal),
    replicateFile: node.replicateFile,
    nodeReports: () => state().reports,
  },
});
const transports = await openTransports({
  kernel,
  bus,
  config,
  log,
  clock,
  random,
  webRoot,
  limits,
  tls: first.tls,
  isGrpcLazy: true,
  metricsText: node.metricsText,
});

/** One promise for each connection that the main process has passed on. It resolves when that connection closes. */
const handedOver = new Set<Promise<void>>();

const services: HelperServices = {
  commits,
  answers,
  inbox,
  uploads,
  helper: {
    async sync(latest, requests) {
      if (latest.tls !== null && latest.tls.cert !== state().tls?.cert) transports.setCertificate(latest.tls);
      update(latest);
      for (const counted of requests) transports.http.requests.add(counted);
      return {
        requests: transports.http.requests.take(),
        measurements: measurements.splice(0),
        sessions: (await kernel.services.lastUse.collect()).used,
        figures: {
          processes: 1,
          resident_memory_bytes: process.memoryUsage.rss(),
          live_connections: kernel.live.figures().live_connections ?? 0,
          room_connections: kernel.rooms.figures().room_connections ?? 0,
          ...kernel.callQueue.figures(),
        },
      };
    },
    runJob(run, planned, signal) {
      const { progress, alive } = main.oneWay("jobs");
      const reports: JobReports = {
        save: (chunk) => main.remote("jobs").save(run, chunk),
        progress: (...told) => progress(run, ...told),
        alive: () => alive(run),
      };
      return kernel.runJob(planned, reports, signal);
    },
    async close() {
      await transports.close();
      // The gRPC server only waits for the connections that it has accepted itself.
      await Promise.all(handedOver);
      await kernel.close();
      await store.close();
      await tracing.close();
    },
  },
};

process.on("message", (message: PortMessage, handle) => {
  // Listen immediately, because the socket is already accepting connections. Pass `backlog`, because each `listen` sets it again.
  if (message.type === "port") transports[message.transport].server.listen(handle as Server, backlog);
  // There is no socket if the client has left already.
  if (message.type === "connection" && handle instanceof Socket) {
    const ended = new Promise<void>((resolve) => handle.once("close", () => resolve()));
    handedOver.add(ended);
    void ended.then(() => handedOver.delete(ended));
    transports[message.transport].server.emit("connection", handle);
  }
});
flushCompileCache();
await node.ready();
