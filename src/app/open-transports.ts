/** Opens the HTTP and gRPC transports from the settings, the same way in every process of a node. */
import { createGrpcTransport, type GrpcTransport } from "#api/grpc/transport.ts";
import { countCall, defaultRateLimits, type RateLimits } from "#api/http/rate-limits.ts";
import {
  createHttpTransport,
  type HttpTransport,
  type HttpTransportOptions,
  type TlsPair,
} from "#api/http/server.ts";
import { isLoopback } from "#base/net/loopback.ts";
import type { Bus } from "#engines/bus/port.ts";
import { sessionOperations } from "./session-operations.ts";
import type { Config } from "./settings/config.ts";
import { needsOfRoles } from "./settings/roles.ts";
import { version } from "./version.ts";

export interface TransportsOptions
  extends Omit<HttpTransportOptions, "settings" | "version" | "sessions" | "limitsBus"> {
  readonly bus: Bus;
  readonly config: Config;
  readonly tls: TlsPair | null;
  readonly limits: RateLimits | undefined;
  readonly hostName?: string | undefined;
  readonly isGrpcLazy: boolean;
}

export interface Transports {
  readonly http: HttpTransport;
  readonly grpc: GrpcTransport;
  /** Uses another certificate for new connections. */
  setCertificate(tls: TlsPair): void;
  /** Ends streams, finishes the current requests, and closes the ports. */
  close(): Promise<void>;
}

/** Both transports, ready to listen. */
export async function openTransports({
  config,
  bus,
  tls,
  limits = defaultRateLimits,
  hostName,
  isGrpcLazy,
  ...options
}: TransportsOptions): Promise<Transports> {
  const { kernel, log, clock } = options;
  const { serves } = needsOfRoles(config.roles);
  const http = await createHttpTransport({
    ...options,
    webRoot: serves === "everything" ? options.webRoot : null,
    limitsBus: config.databaseUrl === null ? null : bus,
    version,
    sessions: sessionOperations,
    settings: {
      serves,
      host: config.host,
      hostName,
      port: config.httpPort,
      publicUrl: config.publicUrl,
      contentUrl: config.contentUrl,
      tls,
      trustedProxies: config.trustedProxies,
      limits,
    },
  });
  const grpc = createGrpcTransport({
    kernel,
    log,
    clock,
    // gRPC without TLS only works on this machine, even behind a proxy that handles TLS for HTTP.
    host: tls !== null || isLoopback(config.host) ? config.host : "127.0.0.1",
    port: config.grpcPort,
    isLazy: isGrpcLazy,
    countCall: (call) => countCall(limits, http.requests, call),
    ...(tls === null ? {} : { tls }),
  });
  return {
    http,
    grpc,
    setCertificate(renewed) {
      http.setCertificate(renewed);
      grpc.setCertificate(renewed);
    },
    async close() {
      await Promise.all([kernel.drainStreams(), grpc.close(), http.close()]);
    },
  };
}
