/** Live updates over a WebSocket. `ws` does the handshake and reads. We write the frames, so that many can share one. */
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import type { JsonValue } from "#base/json.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Caller } from "#kernel/live/connection.ts";
import { requestLimits } from "#kernel/live/protocol.ts";
import { requireModest } from "#kernel/run/input-limits.ts";
import type { Clients, Transport } from "./clients.ts";

/** How many frames that no other limit counts, such as pings, a client can send between two of our pings. */
const extraFramesMax = 100;

/** Connects an open socket. */
export function serveSocket(clients: Clients, caller: Caller, socket: WebSocket, stream: Duplex): void {
  const transport = new SocketTransport(socket, stream);
  const connection = clients.add(caller, transport);
  // `ws` has told the client what was invalid. It would go on reading until the client closes too.
  socket.on("error", () => stream.destroy());
  socket.on("pong", () => {
    transport.countExtraFrame();
    transport.hasAnswered = true;
  });
  socket.on("ping", (data) => {
    transport.countExtraFrame();
    // Otherwise, a client that pings and never reads would fill our memory with answers.
    if (stream.writable && stream.writableLength === 0) socket.pong(data);
  });
  socket.on("message", (data) => {
    if (connection.isEnded) return transport.countExtraFrame();
    try {
      const json = String(data);
      requireModest(json, requestLimits);
      connection.receive(JSON.parse(json) as JsonValue);
    } catch (error) {
      connection.failed(
        error instanceof Refusal ? error : new Refusal("invalid_input", "The request is not valid JSON."),
      );
    }
  });
}

let last: { readonly json: string; readonly frame: Buffer } | null = null;

class SocketTransport implements Transport {
  readonly stream: Duplex;
  readonly #socket: WebSocket;
  #extraFrames = 0;
  hasAnswered = true;

  constructor(socket: WebSocket, stream: Duplex) {
    this.#socket = socket;
    this.stream = stream;
  }

  /** Without compression, `ws` writes its own frames in one step, so ours never end up inside them. */
  write(json: string): void {
    if (last?.json !== json) last = { json, frame: textFrame(json) };
    if (this.#socket.readyState === this.#socket.OPEN) this.stream.write(last.frame);
  }

  countExtraFrame(): void {
    if (++this.#extraFrames > extraFramesMax) this.stream.destroy();
  }

  /** The ping waits behind all messages, so this also finds clients that have stopped reading. */
  ping(): boolean {
    if (!this.hasAnswered) return false;
    this.hasAnswered = false;
    this.#extraFrames = 0;
    this.#socket.ping();
    return true;
  }

  end(): void {
    this.#socket.close(1000);
  }
}

/** RFC 6455, section 5.2. */
function textFrame(text: string): Buffer {
  const payload = Buffer.from(text);
  const { length } = payload;
  const size =
    length < 126
      ? [length]
      : length < 65_536
        ? [126, length >> 8, length]
        : [127, 0, 0, 0, 0, length >> 24, length >> 16, length >> 8, length];
  return Buffer.concat([Buffer.from([0x81, ...size]), payload]);
}
