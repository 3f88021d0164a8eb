/**
 * The HTTP transport: the API, the web app, the documentation and metrics on one port. It uses the registry of operations
 * and doesn't know the slices.
 */

import type { IncomingMessage } from "node:http";
import type { AddressInfo, Server, Socket } from "node:net";
import { Server as TlsServer } from "node:tls";
import compress from "@fastify/compress";
import Fastify, { type FastifyInstance, type FastifyRequest } from "fastify";
import type { Clock } from "#base/clock.ts";
import { uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import type { Bus } from "#engines/bus/port.ts";
import { mcpPath } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { largestInput, requireModest } from "#kernel/run/input-limits.ts";
import { smallBodyBytesMax } from "#kernel/run/screening.ts";
import { logFailure } from "../failure-log.ts";
import { silenceMsMax, silentConnections } from "../silent-connections.ts";
import { addEndpoints } from "./endpoints.ts";
import { addArchives } from "./files/archives.ts";
import { cachedFileUrls } from "./files/file-urls.ts";
import { addFiles, signedAddressMax } from "./files/files.ts";
import { addPackages, contentFrameSource, keepHostsApart } from "./files/packages.ts";
import { addUploads, uploadsPath } from "./files/uploads.ts";
import { addLive } from "./live/routes.ts";
import { addMcp } from "./mcp.ts";
import type { Figures, MetricsPage } from "./metrics.ts";
import { originOf as senderOf } from "./origin.ts";
import { takeRequestsInTurn } from "./pipelining.ts";
import { positionCookies } from "./position.ts";
import { HttpRefusal, sendProblem } from "./problem.ts";
import { addRateLimits, countCall, defaultRateLimits, type RateLimits } from "./rate-limits.ts";
import { addReadBatch } from "./read-batch.ts";
import { addDocs } from "./reference/docs-page.ts";
import { openApiDocument } from "./reference/openapi.ts";
import { createRequestCounts, type RequestCounts } from "./request-counts.ts";
import { addRequestSpans } from "./request-spans.ts";
import { addOperationRoutes, publicOperations, type RouteDependencies } from "./routes.ts";
import { type Headers, securityHeaders } from "./security-headers.ts";
import { compressedBytesMin, syncBytesMax } from "./send-tagged.ts";
import { type SessionOperations, sessionCookies } from "./session-cookie.ts";
import { addSisterNodes, connectingTo, sisterNodes } from "./sister-nodes.ts";
import { addWebApp, inlineScriptsOf } from "./web-app.ts";
import { addWellKnown } from "./well-known.ts";

/** How often a closing transport looks for idle connections. */
const idleSweepMs = 50;
/** How long a client can take for its headers, and for a whole JSON request. Uploads have their own limit. */
const headersTimeoutMs = 20_000;
/** How long the body of a request can take, except for uploads. */
export const bodyMsMax = 120_000;
/** How long a client can leave a response unread. Long, because the link of a paused download soon expires. */
export const idleMsMax = hourMs;
/**
 * How many connections can wait to be accepted. When a node dies, all its pages come here together. Beyond Node's 511,
 * the system would drop them, and their next tries are up to half a minute apart. The system may allow fewer.
 */
export const backlog = 8_192;

/** A certificate and its private key in PEM. */
export interface TlsPair {
  readonly cert: string | Buffer;
  readonly key: string | Buffer;
}

/** Every node answers `/healthz`, `/readyz` and `/metrics`. "sockets" adds live updates and rooms. */
export type Serves = "everything" | "sockets" | "monitoring";

export interface HttpSettings {
  /** Default: everything. */
  readonly serves?: Serves;
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  /** The address that people use, without a slash at the end. Null for the address that the transport listens on. */
  readonly publicUrl: string | null;
  /** The name in the transport's own address. Default: `host`. */
  readonly hostName?: string | undefined;
  /** The host that only serves packages. Default: none, except on localhost. */
  readonly contentUrl?: string | null;
  readonly tls: TlsPair | null;
  /** Addresses or networks whose `X-Forwarded-*` headers are trusted. */
  readonly trustedProxies: readonly string[];
  readonly limits?: RateLimits;
}

export interface HttpTransportOptions {
  readonly kernel: Kernel;
  readonly settings: HttpSettings;
  readonly log: Log;
  readonly clock: Clock;
  readonly random: Random;
  /** Lyceum's version, for the documentation. */
  readonly version: string;
  /** The folder of the built web app. Null for a node without pages. */
  readonly webRoot: string | null;
  readonly sessions: SessionOperations;
  /** Set if the rate limits apply to all nodes together. */
  readonly limitsBus?: Bus | null;
  /** More metrics for /metrics, by name. */
  readonly figures?: () => Promise<Figures>;
  /** The whole metrics page, if another process makes it. */
  readonly metricsText?: () => Promise<string>;
}

export interface HttpTransport {
  /** For sharing its port, its rate limits and its metrics with other processes. */
  readonly server: Server;
  readonly requests: RequestCounts;
  readonly metricsText: () => Promise<string>;
  /** Starts listening. Returns the address with the actual port. */
  listen(): Promise<HttpAddress>;
  /** Uses another certificate for new connections. Only if the transport was opened with one. */
  setCertificate(tls: TlsPair): void;
  /** Accepts no more requests, waits for the current ones, then closes the port. */
  close(): Promise<void>;
}

export interface HttpAddress {
  readonly host: string;
  readonly port: number;
  readonly url: string;
}

export async function createHttpTransport(options: HttpTransportOptions): Promise<HttpTransport> {
  const { settings, kernel, log, clock } = options;
  let listening: HttpAddress | null = null;
  let draining = false;
  const publicUrl = () => settings.publicUrl ?? listening?.url ?? "";
  const tls = settings.tls !== null || (settings.publicUrl?.startsWith("https:") ?? false);
  const headers = await securityHeaders({
    tls,
    inlineScripts: await inlineScriptsOf(options.webRoot),
    contentFrameSource: contentFrameSource(settings.contentUrl ?? null),
    mediaOrigin: kernel.services.blobs.shared?.linkOrigin ?? null,
    mediaServerUrl: kernel.services.mediaServer?.url ?? null,
  });
  const app = openFastify(options, headers.data);
  app.decorate("publicUrl", () => publicUrl());
  const silent = silentConnections(app.server, clock);
  const sockets = new Set<Socket>();
  app.server.on("connection", (socket: Socket) =>
    sockets.add(socket.once("close", () => sockets.delete(socket))),
  );
  for (const event of ["request", "upgrade"])
    app.server.on(event, ({ socket }: IncomingMessage) => silent.heard(socket));
  const sisters = sisterNodes(kernel.store);
  const cookies = sessionCookies({
    tls,
    ownOrigin: () => originOf(publicUrl()),
    isSister: (origin) => sisters.has(origin),
  });
  const metrics = await metricsPageOf(options);
  const requests = createRequestCounts(clock, options.limitsBus);
  const metricsText = metrics.text;

  addRequestSpans(app);
  takeRequestsInTurn(app);
  const dataHeaders = Object.entries(headers.data);
  app.addHook("onRequest", (request, reply, done) => {
    for (const [name, value] of dataHeaders) reply.header(name, value);
    reply.header("x-request-id", request.id);
    // While draining, tell clients to reconnect, because a Kubernetes Service only sends new connections elsewhere. If we closed
    // the connection later instead, it could be in the middle of a request.
    if (kernel.isDraining() && request.headers.upgrade === undefined) reply.header("connection", "close");
    done();
  });
  keepHostsApart(app, settings.contentUrl ?? null);
  app.setErrorHandler((error, request, reply) => {
    sendProblem(request, reply, error, (cause) => logFailed(log, request, cause));
    return reply;
  });
  await addSisterNodes(app, sisters);
  const { limits = defaultRateLimits, trustedProxies, serves = "everything" } = settings;
  await addRateLimits(app, limits, cookies, requests);
  await app.register(compress, {
    globalDecompression: false,
    encodings: ["br", "gzip"],
    threshold: compressedBytesMin,
    syncThreshold: syncBytesMax,
  });
  const webApp = await addWebApp(app, options.webRoot, () => pageHeaders(headers.page, sisters.origins()));
  addWellKnown(app, {
    kernel,
    metricsText,
    isDraining: () => draining,
  });
  const positions = positionCookies({ store: kernel.store, tls });
  const live =
    serves === "monitoring"
      ? null
      : addLive(app, { kernel, cookies, positions, clock, sisters, requests, limits, trustedProxies });
  if (serves === "everything")
    await addApiAndPages(app, options, { cookies, positions, headers, webApp, publicUrl, limits, requests });
  else
    app.setNotFoundHandler(() => {
      const message =
        "This node doesn't have the role web. The load balancer must send this request to one that does.";
      throw new HttpRefusal(421, { code: "wrong_node", message, headers: {} });
    });

  await app.ready();

  return {
    server: app.server,
    requests,
    metricsText,
    async listen() {
      await app.listen({ host: settings.host, port: settings.port, backlog });
      listening = addressOf(app, settings);
      return listening;
    },
    setCertificate(tls) {
      if (app.server instanceof TlsServer) app.server.setSecureContext({ ...tls });
    },
    async close() {
      draining = true;
      live?.drain();
      let stop = () => {};
      const stopSilent = clock.after(silenceMsMax, () => silent.closeAll());
      // A connection can become idle after the transport has started to close.
      const sweep = () => {
        app.server.closeIdleConnections();
        stop = clock.after(idleSweepMs, sweep);
      };
      sweep();
      try {
        await app.close();
        // `app.close` only waits for connections that this process accepted, so also wait for those that another process passed on.
        await Promise.all(
          [...sockets].map((socket) => new Promise((resolve) => socket.once("close", resolve))),
        );
      } finally {
        stop();
        stopSilent();
        metrics.close();
      }
    },
  };
}

/** Only the process that makes the page loads the metrics library. */
async function metricsPageOf({ kernel, figures, metricsText }: HttpTransportOptions): Promise<MetricsPage> {
  if (metricsText !== undefined) return { text: metricsText, close() {} };
  return (await import("./metrics.ts")).openMetricsPage(kernel.store, async () => ({
    ...kernel.live.figures(),
    ...kernel.rooms.figures(),
    ...kernel.callQueue.figures(),
    ...(await figures?.()),
  }));
}

interface ApiDependencies extends Pick<RouteDependencies, "cookies" | "positions"> {
  readonly headers: { readonly page: Headers };
  readonly webApp: Awaited<ReturnType<typeof addWebApp>>;
  readonly publicUrl: () => string;
  readonly limits: RateLimits;
  readonly requests: RequestCounts;
}

/** The routes that only a web node has. */
async function addApiAndPages(
  app: FastifyInstance,
  options: HttpTransportOptions,
  dependencies: ApiDependencies,
): Promise<void> {
  const { kernel, log, clock } = options;
  const { cookies, positions, headers, webApp, publicUrl, limits, requests } = dependencies;
  const routeDependencies = {
    kernel,
    cookies,
    positions,
    sessions: options.sessions,
    log,
    clock,
    fileUrl: cachedFileUrls(kernel, clock),
  };
  addOperationRoutes(app, routeDependencies);
  addReadBatch(app, {
    ...routeDependencies,
    countAgain: (request) =>
      countCall(limits, requests, { token: cookies.credentialsOf(request).token, origin: senderOf(request) }),
    onFailure: (request, cause) => logFailed(log, request, cause),
  });
  await addEndpoints(app, { kernel, cookies, positions, clock, publicUrl });
  addMcp(app, {
    kernel,
    cookies,
    version: options.version,
    publicUrl,
    onFailure: (request, cause) => logFailed(log, request, cause),
  });
  addArchives(app, kernel);
  const { blobs, tokens } = kernel.services;
  addPackages(app, { blobs, tokens, clock, contentUrl: options.settings.contentUrl ?? null });
  addFiles(app, {
    blobs: kernel.services.blobs,
    documents: kernel.services.documents,
    tokens: kernel.services.tokens,
    store: kernel.store,
    clock,
    demandStillGiven: kernel.demandStillGiven,
    countDownload: kernel.countDownload,
  });
  await addUploads(app, {
    blobs: kernel.services.blobs,
    clock,
    identify(request) {
      const credentials = cookies.credentialsOf(request);
      cookies.refuseForgery(request, credentials);
      return kernel.identify(credentials.token);
    },
  });
  addDocs(app, headers.page, () =>
    openApiDocument(kernel.registry, publicOperations(kernel), {
      version: options.version,
      publicUrl: publicUrl(),
    }),
  );
  const methodOf = new Map(publicOperations(kernel).map(({ path, method }) => [path, method]));
  methodOf.set(mcpPath, "POST");
  app.setNotFoundHandler((request, reply) => {
    const path = request.url.split("?")[0] ?? "";
    const method = methodOf.get(path);
    if (method !== undefined) throw wrongMethod(request, path, method === "GET" ? "GET, HEAD" : method);
    return webApp.page(request, reply) ?? notFound(path);
  });
}

function openFastify({ settings, clock, random, log }: HttpTransportOptions, data: Headers): FastifyInstance {
  const app = Fastify({
    bodyLimit: largestInput.bytesMax,
    genReqId: requestIds(clock, random),
    // Requests are counted and failures are logged. A log line for every request would cost more than the request.
    logger: false,
    trustProxy: settings.trustedProxies.length === 0 ? false : [...settings.trustedProxies],
    connectionTimeout: idleMsMax,
    forceCloseConnections: "idle",
    // Requests on open connections are still answered, and their clients are told to close them.
    return503OnClosing: false,
    routerOptions: { maxParamLength: signedAddressMax },
    // Hooks don't run for an invalid path, so the headers are added here.
    frameworkErrors(error, request, reply) {
      reply.headers(data).header("x-request-id", request.id);
      sendProblem(request, reply, error, (cause) => logFailed(log, request, cause));
    },
    http: { headersTimeout: headersTimeoutMs },
    ...(settings.tls === null ? {} : { https: { ...settings.tls, headersTimeout: headersTimeoutMs } }),
  }) as FastifyInstance;
  app.addHook("preParsing", ({ raw, url }, _reply, _payload, done) => {
    if (!raw.complete && !url.startsWith(uploadsPath)) {
      const cancel = clock.after(bodyMsMax, () => {
        if (!raw.complete) raw.destroy();
      });
      raw.once("close", cancel);
    }
    done();
  });
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/json", { parseAs: "string" }, readJson);
  return app;
}

/** Unique ids: a random part for this process, and a number that increases. */
function requestIds(clock: Clock, random: Random): () => string {
  const start = uuidv7(clock.now(), random);
  let requests = 0;
  return () => `${start}-${++requests}`;
}

/** Routes that don't set limits for a body don't use one. */
async function readJson(request: FastifyRequest, body: string): Promise<unknown> {
  const { inputLimits, screenBody } = request.routeOptions.config;
  if (inputLimits === undefined) return {};
  if (body.length > smallBodyBytesMax) await screenBody?.(request, body.length);
  requireModest(body, inputLimits);
  return parseJson(body);
}

/** A command without input can have no body, whatever its Content-Type is. */
function parseJson(body: string): unknown {
  if (body === "") return {};
  try {
    return JSON.parse(body);
  } catch (error) {
    const where = error instanceof Error ? error.message.replace(/\.$/, "") : "it ends too early";
    throw new Refusal("invalid_input", `The body is not valid JSON: ${where}.`);
  }
}

function logFailed(log: Log, { id, routeOptions }: FastifyRequest, cause: unknown): void {
  logFailure(log, { requestId: id, path: routeOptions.url }, cause);
}

function wrongMethod(request: FastifyRequest, path: string, allow: string): HttpRefusal {
  return new HttpRefusal(405, {
    code: "method_not_allowed",
    message: `${path} accepts ${allow}, not ${request.method}.`,
    headers: { allow },
  });
}

function notFound(path: string): never {
  throw new Refusal("not_found", `${path} doesn't exist. Find all operations at /docs.`);
}

function addressOf(app: FastifyInstance, settings: HttpSettings): HttpAddress {
  const { port } = app.server.address() as AddressInfo;
  const host = settings.hostName ?? (settings.host.includes(":") ? `[${settings.host}]` : settings.host);
  return { host: settings.host, port, url: `${settings.tls === null ? "http" : "https"}://${host}:${port}` };
}

function pageHeaders(headers: Headers, sisters: readonly string[]): Headers {
  const name = "content-security-policy";
  return { ...headers, [name]: connectingTo(headers[name] ?? "", sisters) };
}

function originOf(url: string): string {
  return url === "" ? "" : new URL(url).origin;
}
