/** Connects to other nodes with TLS under the cluster's authority, and continues only if the right node answers. */
import { X509Certificate } from "node:crypto";
import { type ClientHttp2Session, connect as connectHttp2 } from "node:http2";
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from "node:tls";
import type { Clock } from "#base/clock.ts";
import { rememberSocket } from "#base/net/hang-up.ts";
import type { NodeId } from "#raft/configuration.ts";
import { identityOf, type NodeCredentials } from "./trust/certificates.ts";
import { distrustSentence } from "./trust/handshake.ts";

/** How much one stream may send before it is read. */
export const streamWindowBytes = 4 * 1024 * 1024;
/** The same for all streams of a connection. It is higher, so that one slow reader does not block the others. */
export const sessionWindowBytes = 128 * 1024 * 1024;
/** In megabytes, as Node wants it: the memory that a session may use before it refuses new streams. */
export const sessionMemoryMax = 512;

/** No node answered, or the wrong one did. The message says what to do. */
export class DialFailed extends Error {
  override readonly name = "DialFailed";
  /** Whether trying again may help. False if the wrong node answered. */
  readonly isTransient: boolean;

  constructor(message: string, isTransient: boolean) {
    super(message);
    this.isTransient = isTransient;
  }
}

export interface DialOptions {
  /** `host:port`. */
  readonly address: string;
  /** Must have signed the other end's certificate. */
  readonly authority: string;
  /** This node's credentials. New nodes have none. */
  readonly own: NodeCredentials | null;
  /** Who must answer. Null accepts any node of the authority. */
  readonly expected: { readonly clusterId: string; readonly nodeId: NodeId } | null;
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

/** Rejects with `DialFailed`. */
export async function dial(options: DialOptions): Promise<ClientHttp2Session> {
  const { address, authority, own, expected } = options;
  const socket = await openTls(
    {
      ca: authority,
      ...(own === null ? {} : { cert: own.certificate + own.authority, key: own.privateKey }),
      checkServerIdentity: (_host, { raw }) => {
        const found = identityOf(new X509Certificate(raw));
        if (found === null) return new Error(`the program at ${address} isn't a node in a cluster`);
        if (expected === null) return undefined;
        if (found.clusterId === expected.clusterId && found.nodeId === expected.nodeId) return undefined;
        return new Error(
          `${address} belongs to node ${found.nodeId}, not to node ${expected.nodeId}: correct the peer address of one of them`,
        );
      },
    },
    options,
  );
  const session = connectHttp2(`https://${address}`, {
    createConnection: () => socket,
    maxSessionMemory: sessionMemoryMax,
    settings: { initialWindowSize: streamWindowBytes, enablePush: false },
  });
  rememberSocket(session);
  session.on("error", () => {
    // Users of the session listen for "close". Without an error listener, the process would exit.
  });
  return new Promise((resolve, reject) => {
    session.once("connect", () => {
      session.setLocalWindowSize(sessionWindowBytes);
      resolve(session);
    });
    session.once("close", () => reject(new DialFailed(`${address} closed the connection immediately`, true)));
  });
}

/** Opens a TLS connection. If `tls` names an authority, the other end has been checked against it. */
export function openTls(
  tls: Pick<ConnectionOptions, "ca" | "cert" | "key" | "checkServerIdentity">,
  options: Pick<DialOptions, "address" | "clock" | "timeoutMs" | "signal">,
): Promise<TLSSocket> {
  const { address, clock, timeoutMs, signal } = options;
  const place = parseAddress(address);
  if (place === null)
    return Promise.reject(new DialFailed(`"${address}" isn't a valid address: use host:port`, false));
  return new Promise((resolve, reject) => {
    const socket = connectTls({
      ...tls,
      ...place,
      ALPNProtocols: ["h2"],
      minVersion: "TLSv1.3",
      // We check below. Node would disconnect before the other side knows who is calling and could log it.
      rejectUnauthorized: false,
    });
    socket.setNoDelay(true);
    const settle = (error: DialFailed | null) => {
      cancel();
      signal?.removeEventListener("abort", abort);
      socket.off("error", fail);
      if (error === null) return resolve(socket);
      socket.on("error", () => {
        // Already reported.
      });
      // After a permanent error, close gracefully, so that the other side can still read who is calling and log it.
      if (error.isTransient) socket.destroy();
      else socket.end(() => socket.destroy());
      reject(error);
    };
    const fail = (error: Error) => settle(failureOf(error, address));
    const abort = () => settle(new DialFailed(`the connection to ${address} was canceled`, true));
    const cancel = clock.after(timeoutMs, () =>
      settle(new DialFailed(`${address} didn't respond within ${timeoutMs} ms`, true)),
    );
    signal?.addEventListener("abort", abort);
    socket.once("error", fail);
    socket.once("secureConnect", () => {
      if (tls.ca !== undefined && !socket.authorized)
        settle(distrusted(String(socket.authorizationError), address));
      else if (socket.alpnProtocol !== "h2")
        settle(new DialFailed(`${address} isn't the peer port of a node`, false));
      else settle(null);
    });
    if (signal?.aborted === true) abort();
  });
}

/** `host:port`, or `[::1]:7400`. */
export function parseAddress(address: string): { readonly host: string; readonly port: number } | null {
  const [, v6, name, port] = /^(?:\[([0-9a-fA-F:.]+)\]|([^:[\]]+)):(\d{1,5})$/.exec(address) ?? [];
  const host = v6 ?? name;
  return host === undefined || Number(port) > 65_535 ? null : { host, port: Number(port) };
}

/** `cause` is OpenSSL's code, or a message from `checkServerIdentity`. */
function distrusted(cause: string, address: string): DialFailed {
  const isName = /^[A-Z0-9_]+$/.test(cause);
  return new DialFailed(isName ? distrustSentence(cause, `the node at ${address}`) : cause, false);
}

function failureOf(error: Error, address: string): DialFailed {
  const code = "code" in error && typeof error.code === "string" ? error.code : "";
  if (code === "ERR_SSL_WRONG_VERSION_NUMBER" || code === "EPROTO")
    return new DialFailed(`${address} doesn't use TLS 1.3: is it the peer port?`, false);
  return new DialFailed(`${address} can't be reached: ${error.message}`, true);
}
