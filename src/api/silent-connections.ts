/**
 * Connections without a request so far. Browsers open them early, and a closing server would wait for them, because
 * Node only knows connections that have had a request. Those that stay silent are closed, or anyone could use up all
 * the connections that the server can have.
 */
import type { Server, Socket } from "node:net";
import type { Clock } from "#base/clock.ts";

export interface SilentConnections {
  /** Records a request on a connection. */
  heard(socket: Pick<Socket, "remoteAddress" | "remotePort">): void;
  closeAll(): void;
}

/** How long a new connection can take for its first request while the transport is closing. */
export const silenceMsMax = 250;

/** How long a new connection can take for its first request. */
export const firstRequestMsMax = 60_000;

/** Watches all connections of a server. */
export function silentConnections(server: Server, clock: Pick<Clock, "after">): SilentConnections {
  // By the client's address, because with TLS a request has a different socket than the one that was accepted.
  const silent = new Map<string, { readonly socket: Socket; readonly cancel: () => void }>();
  const forget = (peer: string): void => {
    silent.get(peer)?.cancel();
    silent.delete(peer);
  };
  server.on("connection", (socket: Socket) => {
    const peer = peerOf(socket);
    const cancel = clock.after(firstRequestMsMax, () => socket.destroy());
    silent.set(peer, { socket, cancel });
    socket.once("close", () => {
      if (silent.get(peer)?.socket === socket) forget(peer);
    });
  });
  return {
    heard: (socket) => forget(peerOf(socket)),
    closeAll() {
      for (const { socket } of silent.values()) socket.destroy();
    },
  };
}

function peerOf({ remoteAddress, remotePort }: Pick<Socket, "remoteAddress" | "remotePort">): string {
  return `${remoteAddress} ${remotePort}`;
}
