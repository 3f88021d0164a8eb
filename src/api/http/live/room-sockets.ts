/**
 * `/api/v1/rooms`: one WebSocket for one room. Thousands of phones open it in the same second, so its handshake doesn't
 * go through the normal routing of requests. It has the same limit for each address, and the same rules for cookies.
 */

import { type IncomingMessage, STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import proxyAddress from "@fastify/proxy-addr";
import type { Clock } from "#base/clock.ts";
import { networkOf } from "#base/net/network.ts";
import { failureTable, Refusal, toFailure } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { Client } from "#kernel/rooms/connection.ts";
import { roomRequestLimits } from "#kernel/rooms/protocol.ts";
import { socketLanguage } from "../language.ts";
import { HttpRefusal } from "../problem.ts";
import type { RateLimits } from "../rate-limits.ts";
import type { RequestCounts } from "../request-counts.ts";
import type { SessionCookies } from "../session-cookie.ts";
import type { SisterNodes } from "../sister-nodes.ts";
import type { Clients } from "./clients.ts";
import { createSocketServer, SocketTransport } from "./socket.ts";

export const roomsPath = "/api/v1/rooms";

/** The share of all connections that one IP address may use. Guests need no account, so one address could otherwise take them all. */
const addressShareMax = 0.75;

export interface RoomSocketDependencies {
  readonly kernel: Kernel;
  readonly clock: Clock;
  readonly cookies: SessionCookies;
  readonly sisters: SisterNodes;
  readonly requests: RequestCounts;
  readonly limits: RateLimits;
  readonly trustedProxies: readonly string[];
}

export type Upgrade = (request: IncomingMessage, socket: Socket, head: Buffer) => void;

/** Returns the handler of handshakes. */
export function roomSockets(clients: Clients, dependencies: RoomSocketDependencies): Upgrade {
  const { kernel, clock, cookies, sisters, requests, limits } = dependencies;
  const server = createSocketServer(roomRequestLimits);
  const isTrusted = proxyAddress.compile([...dependencies.trustedProxies]);
  const openByAddress = new Map<string, number>();

  function countOpen(address: string, change: 1 | -1): void {
    const open = (openByAddress.get(address) ?? 0) + change;
    if (open === 0) openByAddress.delete(address);
    else openByAddress.set(address, open);
  }

  function admit(request: IncomingMessage): Client {
    const address = networkOf(proxyAddress(request, isTrusted) ?? "");
    const { current, ttl } = requests.count(address);
    if (current > limits.addressPerMinuteMax)
      throw new Refusal("rate_limited", "Too many requests.", { retryAfterMs: ttl });
    if ((openByAddress.get(address) ?? 0) >= clients.countMax * addressShareMax)
      throw new Refusal("rate_limited", "Your network has too many connections.", { retryAfterMs: 5_000 });
    clients.demandCapacity();
    const { headers, socket } = request;
    const page = {
      headers,
      protocol: "encrypted" in socket ? "https" : "http",
      host: headers.host ?? "",
    } as const;
    const credentials = cookies.credentialsOf(page);
    cookies.refuseForeignPage(page, credentials);
    return {
      session: credentials.token,
      address,
      nodes: sisters.origins(),
      language: socketLanguage(request),
    };
  }

  function accept(client: Client, ...[request, stream, head]: Parameters<Upgrade>): void {
    server.handleUpgrade(request, stream, head, (socket) => {
      const transport = new SocketTransport(socket, stream, clock);
      const connection = clients.add(transport, (wire) => kernel.rooms.connect(client, wire));
      transport.serve(connection, roomRequestLimits);
      countOpen(client.address, 1);
      stream.on("close", () => countOpen(client.address, -1));
    });
  }

  return (request, socket, head) => {
    try {
      accept(admit(request), request, socket, head);
    } catch (error) {
      refuse(socket, error);
    }
  };
}

function refuse(socket: Socket, error: unknown): void {
  const { kind, message, retryAfterMs } = toFailure(error);
  const status = error instanceof HttpRefusal ? error.status : failureTable[kind].http;
  const retryAfter = retryAfterMs === null ? "" : `retry-after: ${Math.ceil(retryAfterMs / 1_000)}\r\n`;
  socket.on("error", socket.destroy);
  socket.write(
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nconnection: close\r\n${retryAfter}` +
      `content-type: text/plain; charset=utf-8\r\ncontent-length: ${Buffer.byteLength(message)}\r\n\r\n${message}`,
  );
  socket.destroySoon();
}
