/**
 * The gRPC transport: every operation as a method, with health checks and reflection, over HTTP/2. Uses TLS. Without it,
 * only this machine can connect.
 */

import {
  constants,
  createSecureServer,
  createServer,
  type Http2SecureServer,
  type Http2Server,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { AddressInfo, Server } from "node:net";
import { Server as TlsServer } from "node:tls";
import { present } from "#base/assert.ts";
import { hangUp, rememberSocket } from "#base/net/hang-up.ts";
import { isLoopback } from "#base/net/loopback.ts";
import { silenceMsMax, silentConnections } from "../silent-connections.ts";
import type { GrpcCalls, GrpcCallsOptions } from "./calls.ts";

const streamsPerConnectionMax = 256;
const drainMs = 10_000;

export interface GrpcTransportOptions extends GrpcCallsOptions {
  /** A certificate and key in PEM. Without them, only this machine can connect. */
  readonly tls?: { readonly cert: string | Buffer; readonly key: string | Buffer };
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  /** Loads the libraries and builds the contract at the first call instead of at the start. That takes a moment. */
  readonly isLazy?: boolean;
}

export interface GrpcTransport {
  /** For sharing its port with other processes. */
  readonly server: Server;
  /** Starts listening and returns the address. */
  start(): Promise<{ readonly host: string; readonly port: number }>;
  /** The current address, or null. */
  address(): { readonly host: string; readonly port: number } | null;
  /** Uses another certificate for new connections. Only if the transport was opened with one. */
  setCertificate(tls: NonNullable<GrpcTransportOptions["tls"]>): void;
  /** Accepts no more calls, waits for the current ones, then closes all connections. */
  close(): Promise<void>;
}

export function createGrpcTransport(options: GrpcTransportOptions): GrpcTransport {
  const { tls, host, port, log, clock } = options;
  if (tls === undefined && !isLoopback(host))
    throw new Error(
      `Unencrypted gRPC would expose tokens, so it only works on this machine, not on ${host}. Set LYCEUM_TLS_CERT and LYCEUM_TLS_KEY, or LYCEUM_HOST=127.0.0.1.`,
    );
  let loading: Promise<GrpcCalls> | null = null;
  let calls: GrpcCalls | null = null;
  const load = () => {
    loading ??= import("./calls.ts").then(({ createGrpcCalls }) => {
      calls = createGrpcCalls(options);
      return calls;
    });
    return loading;
  };
  const settings = { maxConcurrentStreams: streamsPerConnectionMax, initialWindowSize: 1024 * 1024 };
  const server: Http2Server | Http2SecureServer =
    tls === undefined ? createServer({ settings }) : createSecureServer({ ...tls, settings });
  server.on(
    "stream",
    (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, _flags: number, rawHeaders: string[]) => {
      if (calls !== null) return calls.answer(stream, headers, rawHeaders);
      // The client can cancel while the call waits.
      stream.on("error", () => {});
      load()
        .then(({ answer }) => {
          if (!stream.closed && !stream.destroyed) answer(stream, headers, rawHeaders);
        })
        .catch((error: unknown) => {
          log("error", "couldn't answer a gRPC call", { err: String(error) });
          stream.close(constants.NGHTTP2_INTERNAL_ERROR);
        });
    },
  );
  const silent = silentConnections(server, clock);
  const sessions = new Set<ServerHttp2Session>();
  server.on("session", (session: ServerHttp2Session) => {
    rememberSocket(session);
    sessions.add(session);
    session.on("close", () => sessions.delete(session));
    session.once("stream", () => silent.heard(session.socket));
    // The connection was just being opened when the transport closed.
    if (!server.listening) session.close();
  });
  server.on("sessionError", (error: Error) => log("warn", "a gRPC connection broke", { err: error.message }));

  function address() {
    const bound = server.address() as AddressInfo | null;
    return bound === null ? null : { host: bound.address, port: bound.port };
  }

  return {
    server,
    address,
    setCertificate(next) {
      if (server instanceof TlsServer) server.setSecureContext({ ...next });
    },
    async start() {
      if (options.isLazy !== true) await load();
      return new Promise((resolve, reject) => {
        server.once("error", reject);
        server.listen(port, host, () => {
          server.off("error", reject);
          resolve(present(address(), "the address of a server that listens"));
        });
      });
    },
    async close() {
      if (loading !== null) await Promise.allSettled([loading]);
      calls?.drain();
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const session of sessions) session.close();
      const stopSilent = clock.after(silenceMsMax, () => silent.closeAll());
      const stopDraining = clock.after(drainMs, () => {
        for (const session of sessions) hangUp(session);
      });
      await closed;
      stopSilent();
      stopDraining();
    },
  };
}
