/**
 * A client can send requests without waiting for answers. Node would start them all, so one connection that never reads
 * could keep thousands of files open, each with its buffers. Here, they take turns.
 */
import { AsyncResource } from "node:async_hooks";
import type { Socket } from "node:net";
import type { FastifyInstance } from "fastify";

/** Browsers and proxies send one at a time. */
const waitingMax = 32;

/** Starts each request when the answer before it was sent. Add this before all other hooks. */
export function takeRequestsInTurn(app: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>();
  app.addHook("onRequest", ({ raw: { socket } }, { raw: response }, done) => {
    if (response.socket !== null) return done();
    const count = (waiting.get(socket) ?? 0) + 1;
    waiting.set(socket, count);
    if (count > waitingMax) socket.destroy();
    // The "socket" event is fired by the previous request. Binding keeps this request out of that request's trace.
    const start = AsyncResource.bind(done);
    response.once("socket", () => {
      waiting.set(socket, (waiting.get(socket) ?? 1) - 1);
      start();
    });
  });
}
