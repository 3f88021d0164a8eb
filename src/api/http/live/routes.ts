/**
 * `/api/v1/live`: a WebSocket with GET, or server-sent events with POST where networks block those. Both are normal
 * routes, with the same limits, sessions and errors as all others.
 */

import { type IncomingMessage, type OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { JsonValue } from "#base/json.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import type { Caller } from "#kernel/live/connection.ts";
import { LiveRequest, requestLimits } from "#kernel/live/protocol.ts";
import { eventText } from "#shared/stream-events.ts";
import { socketLanguage, translatedTo } from "../language.ts";
import { originOf } from "../origin.ts";
import { HttpRefusal } from "../problem.ts";
import type { Query, RouteDependencies } from "../routes.ts";
import { Clients } from "./clients.ts";
import { type RoomSocketDependencies, roomSockets, roomsPath, type Upgrade } from "./room-sockets.ts";
import { createSocketServer, SocketTransport } from "./socket.ts";

export const livePath = "/api/v1/live";

/** Adds both routes, and the one for rooms. Call `drain` before the transport closes. */
export function addLive(
  app: FastifyInstance,
  dependencies: RoomSocketDependencies & Pick<RouteDependencies, "positions">,
): Pick<Clients, "drain"> {
  const { kernel, cookies, positions, clock } = dependencies;
  const clients = new Clients(kernel, clock);
  const upgrades = routeUpgrades(app, roomSockets(clients, dependencies));
  const sockets = createSocketServer(requestLimits);

  async function admit(request: FastifyRequest): Promise<Caller> {
    const { token, fromCookie } = cookies.credentialsOf(request);
    const atLeast = positions.wantedBy(request, fromCookie ? token : null);
    const caller = await kernel.live.admit(token, originOf(request), atLeast);
    clients.demandCapacity();
    if ((request.query as Query).answers !== "true") return caller;
    const language = socketLanguage(request.raw);
    return { ...caller, translate: (operation, output) => translatedTo(language, operation.output, output) };
  }

  app.get(livePath, async (request, reply) => {
    const { raw } = request;
    const head = upgrades.get(raw);
    if (head === undefined)
      throw new HttpRefusal(426, {
        code: "upgrade_required",
        message: "Open this address as a WebSocket, or use POST for server-sent events.",
        headers: { upgrade: "websocket" },
      });
    cookies.refuseForeignPage(request, cookies.credentialsOf(request));
    const caller = await admit(request);
    reply.hijack();
    reply.raw.detachSocket(raw.socket);
    sockets.handleUpgrade(raw, raw.socket, head, (socket) => {
      const transport = new SocketTransport(socket, raw.socket, clock);
      transport.serve(
        clients.add(transport, (wire) => kernel.live.connect(caller, wire)),
        requestLimits,
      );
    });
  });

  const limits = {
    bodyLimit: requestLimits.bytesMax,
    config: { inputLimits: requestLimits, screenBody: admit },
  };
  // The body is the only request. To follow something else, clients connect again, so any node will do.
  app.post(livePath, limits, async (request, reply) => {
    cookies.refuseForgery(request, cookies.credentialsOf(request));
    const caller = await admit(request);
    const asked = parseInput(LiveRequest, (request.body ?? {}) as JsonValue) as JsonValue;
    const stream = reply.hijack().raw;
    if (stream.destroyed) return;
    stream.writeHead(200, {
      ...(reply.getHeaders() as OutgoingHttpHeaders),
      "content-type": "text/event-stream",
      "cache-control": "no-store, no-transform",
      "x-accel-buffering": "no",
    });
    const write = (json: string) => stream.write(eventText({ event: "chunk", data: JSON.parse(json) }));
    const transport = { stream, write, ping: () => true, end: () => stream.end() };
    clients.add(transport, (wire) => kernel.live.connect(caller, wire)).receive(asked);
  });

  app.get(roomsPath, () => {
    throw new HttpRefusal(426, {
      code: "upgrade_required",
      message: "Open this address as a WebSocket.",
      headers: { upgrade: "websocket" },
    });
  });
  return clients;
}

/**
 * Sends WebSocket handshakes for live updates through the normal routing of requests. Returns a map from each handshake to the
 * bytes that came after it.
 */
function routeUpgrades({ server }: FastifyInstance, toRoom: Upgrade): WeakMap<IncomingMessage, Buffer> {
  const upgrades = new WeakMap<IncomingMessage, Buffer>();
  // Some programs offer HTTP/2 with every request. Those stay normal requests.
  Object.assign(server, {
    shouldUpgradeCallback: ({ method, url = "" }: IncomingMessage) =>
      method === "GET" && [livePath, roomsPath].includes(url.split("?")[0] ?? ""),
  });
  server.on("upgrade", (request: IncomingMessage, socket: Socket, head: Buffer) => {
    if (request.url?.startsWith(roomsPath)) return toRoom(request, socket, head);
    socket.on("error", socket.destroy);
    const response = new ServerResponse(request);
    response.shouldKeepAlive = false;
    try {
      response.assignSocket(socket);
    } catch {
      // The client didn't wait for the answer to its previous request.
      socket.destroy();
      return;
    }
    response.on("finish", () => socket.destroySoon());
    upgrades.set(request, head);
    server.emit("request", request, response);
  });
  return upgrades;
}
