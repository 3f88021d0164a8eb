/**
 * Keeps requests out of the main process. It must keep the listening socket to share it with new helper processes, and
 * Node can't hold that socket without accepting connections. So the main process passes each connection to a helper,
 * as Node's `cluster` module does.
 */
import type { ChildProcess } from "node:child_process";
import type { Server, Socket } from "node:net";
import type { PortMessage } from "./protocol.ts";

/** Gives each new connection to the process that `choose` names. If it names none, the server answers as before. */
export function handOverConnections(
  server: Server,
  transport: PortMessage["transport"],
  choose: () => ChildProcess | undefined,
): void {
  const own = server.listeners("connection");
  // Node queues a socket until the child has acknowledged the last one, and forgets the queue if the child dies.
  const queued = new WeakMap<ChildProcess, Set<Socket>>();

  function queueOf(child: ChildProcess): Set<Socket> {
    const known = queued.get(child);
    if (known !== undefined) return known;
    const sockets = new Set<Socket>();
    queued.set(child, sockets);
    child.once("exit", () => {
      for (const socket of sockets) socket.destroy();
    });
    return sockets;
  }

  // Otherwise the first bytes of a request could be read here.
  Object.assign(server, { pauseOnConnect: true });
  server.removeAllListeners("connection").on("connection", (socket: Socket) => {
    const child = choose();
    if (child === undefined) {
      for (const listener of own) listener.call(server, socket);
      return void socket.resume();
    }
    const sockets = queueOf(child).add(socket);
    // We close our copy ourselves. Node would wait for an acknowledgment that may never come.
    child.send({ type: "connection", transport } satisfies PortMessage, socket, { keepOpen: true }, () => {
      sockets.delete(socket);
      socket.destroy();
    });
  });
}
