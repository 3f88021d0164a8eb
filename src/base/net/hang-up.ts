/**
 * Reliably closes HTTP/2 sessions. Node waits until the other side has received everything, even in `destroy()`. If the
 * other side accepts nothing, the session never emits "close".
 */
import type { Http2Session } from "node:http2";
import type { Socket } from "node:net";

const sockets = new WeakMap<Http2Session, Socket>();

/** Call this for each new session, because Node only reveals its socket when it connects. */
export function rememberSocket(session: Http2Session): void {
  session.once("connect", (_session: Http2Session, socket: Socket) => sockets.set(session, socket));
}

/**
 * Destroys the session and its socket, without waiting for the other side. Data that can be sent without waiting still is.
 *
 * This happens after the current callback, because Node emits a stream's "close" from inside nghttp2. Destroying the session there
 * can make nghttp2 free that stream twice, which aborts the process (https://github.com/nodejs/node/issues/38964).
 */
export function hangUp(session: Http2Session, error?: Error): void {
  setImmediate(() => {
    session.destroy(error);
    setImmediate(() => sockets.get(session)?.destroy(error));
  });
}
