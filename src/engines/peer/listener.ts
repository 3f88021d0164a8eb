/** The peer port. It accepts connections, identifies who is calling, and passes each call on. */
import {
  createSecureServer,
  Http2ServerRequest,
  type Http2ServerResponse,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { AddressInfo, Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { Code } from "@connectrpc/connect";
import type { Clock } from "#base/clock.ts";
import { CallResponse } from "#base/net/call-response.ts";
import { hangUp, rememberSocket } from "#base/net/hang-up.ts";
import { sessionMemoryMax, sessionWindowBytes, streamWindowBytes } from "./dial.ts";
import { refuseStream } from "./grpc-call.ts";
import { type KeepAliveTiming, keepAlive } from "./keep-alive.ts";
import { identityOf, type NodeCredentials } from "./trust/certificates.ts";
import { type CallerIdentity, distrustSentence, refusal } from "./trust/handshake.ts";

export interface ListenerOptions {
  readonly host: string;
  /** 0 picks a free one. */
  readonly port: number;
  readonly credentials: NodeCredentials;
  readonly clock: Clock;
  readonly timing: KeepAliveTiming;
  readonly complain: (sentence: string, from: string) => void;
  /** Handlers for streams that bypass connect, by path. Each must call `acceptStream` or `refuseStream`. */
  readonly streams: Readonly<Record<string, (stream: ServerHttp2Stream, connection: CallerIdentity) => void>>;
  /** Any other call. */
  onCall(request: Http2ServerRequest, response: Http2ServerResponse): void;
}

export interface Listener {
  start(): Promise<{ readonly host: string; readonly port: number }>;
  address(): { readonly host: string; readonly port: number } | null;
  /** Uses another certificate from now on. */
  useCredentials(credentials: NodeCredentials): void;
  close(): Promise<void>;
}

const identities = new WeakMap<object, CallerIdentity>();

/** Who is at the other end of a call's connection. */
export function connectionOf(session: object | undefined): CallerIdentity {
  return (
    (session === undefined ? undefined : identities.get(session)) ?? {
      kind: "stranger",
      hasCertificate: false,
      reason: "the connection has ended",
      from: "",
    }
  );
}

/** OpenSSL's message has addresses and line numbers. Its reason alone says what was wrong. */
function reasonOf(error: Error & { readonly reason?: unknown }): string {
  return typeof error.reason === "string" ? error.reason : error.message;
}

export function createListener(options: ListenerOptions): Listener {
  const { clock } = options;
  const server = createSecureServer({
    ...tlsOf(options.credentials),
    requestCert: true,
    // New nodes have no certificate yet. Every method except Join checks who is calling.
    rejectUnauthorized: false,
    minVersion: "TLSv1.3",
    maxSessionMemory: sessionMemoryMax,
    settings: { initialWindowSize: streamWindowBytes, maxConcurrentStreams: 4_096 },
  });
  const sessions = new Set<ServerHttp2Session>();
  server.on("session", (session: ServerHttp2Session) => {
    rememberSocket(session);
    sessions.add(session);
    const identity = identify(session.socket);
    identities.set(session, identity);
    // A caller with a certificate wants to be one of us, so log why it is refused. New nodes have none.
    if (identity.kind === "stranger" && identity.hasCertificate)
      options.complain(`rejected a caller: ${identity.reason}`, identity.from);
    session.on("close", () => sessions.delete(session));
    session.setLocalWindowSize(sessionWindowBytes);
    keepAlive(session, clock, options.timing, () => {});
  });
  server.on("tlsClientError", (error, socket) => {
    options.complain(
      `a caller disconnected before it was identified: ${reasonOf(error)}`,
      socket.remoteAddress ?? "an unknown address",
    );
  });
  server.on("sessionError", () => {
    // Users of the session notice its end.
  });
  server.on(
    "stream",
    (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, _flags: number, rawHeaders: string[]) => {
      stream.on("error", () => {
        // Users of the stream listen for "close".
      });
      const take = options.streams[headers[":path"] ?? ""];
      if (take !== undefined) {
        const connection = connectionOf(stream.session);
        if (connection.kind === "node") take(stream, connection);
        else refuseStream(stream, refusal(Code.Unauthenticated, connection.reason));
        return;
      }
      options.onCall(new Http2ServerRequest(stream, headers, {}, rawHeaders), new CallResponse(stream));
    },
  );

  function address() {
    const bound = server.address() as AddressInfo | null;
    return bound === null ? null : { host: bound.address, port: bound.port };
  }

  return {
    address,
    start() {
      return new Promise((resolve, reject) => {
        server.once("error", reject);
        server.listen(options.port, options.host, () => {
          server.off("error", reject);
          const bound = address();
          if (bound === null) reject(new Error("the peer port closed while it opened"));
          else resolve(bound);
        });
      });
    },
    useCredentials: (credentials) => server.setSecureContext(tlsOf(credentials)),
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const session of sessions) hangUp(session);
      await closed;
    },
  };
}

function tlsOf(credentials: NodeCredentials) {
  return {
    ca: credentials.authority,
    cert: credentials.certificate + credentials.authority,
    key: credentials.privateKey,
  };
}

function identify(socket: Socket | TLSSocket): CallerIdentity {
  const from = socket.remoteAddress ?? "an unknown address";
  const stranger = (reason: string, hasCertificate: boolean): CallerIdentity => ({
    kind: "stranger",
    hasCertificate,
    reason,
    from,
  });
  // `session.socket` is a proxy. It has the right class, but TypeScript does not know its properties.
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  if (certificate === undefined || !(socket instanceof TLSSocket))
    return stranger("without a certificate, a caller can only join", false);
  const identity = identityOf(certificate);
  const whose = identity === null ? `the caller at ${from}` : `node ${identity.nodeId} (${from})`;
  if (!socket.authorized) return stranger(distrustSentence(String(socket.authorizationError), whose), true);
  return identity === null
    ? stranger(`the certificate of ${whose} doesn't name a node`, true)
    : { kind: "node", identity, from };
}
