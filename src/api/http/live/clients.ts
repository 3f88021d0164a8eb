/** This process's clients of live updates and rooms. Limits their number and memory, and sends them away before it stops. */
import { existsSync, readFileSync } from "node:fs";
import type { Writable } from "node:stream";
import type { Clock } from "#base/clock.ts";
import type { JsonValue } from "#base/json.ts";
import { isMemoryShort } from "#base/workers/memory.ts";
import { Unavailable } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { RoomWire } from "#kernel/rooms/outbox.ts";

/** Pages leave a node whose heartbeat is missing (`web/src/client/live/link.ts`). */
export const heartbeatMs = 10_000;
/** A lost client is less urgent than a lost node, so not every heartbeat comes with a ping. */
export const heartbeatsPerPing = 2;
/** Clients get their heartbeats in this many groups, one after the other. */
const groupCount = 100;
/** What can wait for a client, in addition to the system's own buffer. */
const unsentBytesMax = 256 * 1_024;
const goodbyeMsMax = 1_000;
/** Clients that are sent away come back at about this rate. */
const reconnectsPerMs = 2;

/** A WebSocket or a stream of server-sent events. */
export interface Transport {
  readonly stream: Writable;
  /** Sends `shared` (the same for many clients), followed by `personal`, as one message. */
  write(shared: string, personal: string): void;
  /** Asks for a sign of life. Returns false if the last one never came. */
  ping(): boolean;
  end(): void;
}

/** The kernel's side of a client. */
export interface Connection {
  readonly isEnded: boolean;
  receive(request: JsonValue): void;
  /** Called every `heartbeatMs`. */
  heartbeat(isWithPing: boolean): void;
  measured?(roundTripMs: number): void;
  failed(error: unknown): void;
  closed(): void;
}

class Client implements RoomWire {
  readonly transport: Transport;
  readonly #clock: Clock;

  constructor(transport: Transport, clock: Clock) {
    this.transport = transport;
    this.#clock = clock;
  }

  send(shared: string, personal = "", hasMore = false): void {
    const { stream } = this.transport;
    if (hasMore && stream.writableCorked === 0) stream.cork();
    // A slow client loses nothing: it connects again and continues where it was.
    if (stream.writableLength > unsentBytesMax) stream.destroy();
    else if (stream.writable) this.transport.write(shared, personal);
    if (!hasMore && stream.writableCorked > 0) stream.uncork();
  }

  close(): void {
    const { stream } = this.transport;
    stream.once(
      "close",
      this.#clock.after(goodbyeMsMax, () => stream.destroy()),
    );
    this.transport.end();
  }
}

export class Clients {
  readonly countMax = clientsMax();
  readonly #kernel: Kernel;
  readonly #clock: Clock;
  readonly #groups = Array.from({ length: groupCount }, () => new Map<Connection, Transport>());
  #count = 0;
  #added = 0;
  #heartbeats = 0;
  #cancelHeartbeat: (() => void) | null = null;
  #isClosed = false;

  constructor(kernel: Kernel, clock: Clock) {
    this.#kernel = kernel;
    this.#clock = clock;
  }

  /** Throws if clients should use another node. */
  demandCapacity(): void {
    if (this.#isClosed) throw new Unavailable(stopping);
    const reason = this.#kernel.unready();
    // Admins still work in a restored school that is closed.
    if (reason !== null && this.#kernel.services.restoredCopy.closedSince() === null)
      throw new Unavailable(reason);
    if (this.#count >= this.countMax || isMemoryShort())
      throw new Unavailable("This node has too many live connections.");
  }

  add(transport: Transport, connect: (wire: RoomWire) => Connection): Connection {
    const connection = connect(new Client(transport, this.#clock));
    const group = this.#groups[this.#added++ % groupCount];
    group?.set(connection, transport);
    this.#count++;
    transport.stream.on("close", () => {
      group?.delete(connection);
      this.#count--;
      connection.closed();
    });
    connection.heartbeat(false);
    this.#cancelHeartbeat ??= this.#nextHeartbeat();
    return connection;
  }

  /** Sends everyone away, each with another time to come back, so that the other nodes aren't overrun. */
  drain(): void {
    this.#isClosed = true;
    this.#cancelHeartbeat?.();
    const connections = this.#groups.flatMap((group) => [...group.keys()]);
    for (const [place, connection] of connections.entries())
      connection.failed(new Unavailable(stopping, { retryAfterMs: Math.ceil(place / reconnectsPerMs) }));
  }

  #nextHeartbeat(): () => void {
    return this.#clock.after(heartbeatMs / groupCount, () => {
      // A node that is cut off hears of no changes. The load balancer finds a better one.
      const reason = this.#kernel.unready();
      const isPingDue = Math.floor(this.#heartbeats / groupCount) % heartbeatsPerPing === 0;
      for (const [connection, transport] of this.#groups[this.#heartbeats++ % groupCount] ?? []) {
        if (reason !== null) connection.failed(new Unavailable(reason));
        else if (!isPingDue || transport.ping()) connection.heartbeat(isPingDue);
        else transport.stream.destroy();
      }
      this.#cancelHeartbeat = this.#count === 0 ? null : this.#nextHeartbeat();
    });
  }
}

const stopping = "This node is stopping. Use another one.";

/** Leaves some of the process's file descriptors for requests and files. Only Linux tells us how many there are. */
export function clientsMax(): number {
  const file = "/proc/self/limits";
  const limit = existsSync(file) ? /Max open files\s+(\d+)/.exec(readFileSync(file, "utf8"))?.[1] : undefined;
  return Math.min(100_000, Math.floor(Number(limit ?? 10_240) * 0.85));
}
