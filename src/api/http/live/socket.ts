/** WebSockets for live updates and rooms. `ws` does the handshake and reads. We write the frames, so that many can share one. */
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import type { Clock } from "#base/clock.ts";
import type { JsonValue } from "#base/json.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type InputLimits, requireModest } from "#kernel/run/input-limits.ts";
import type { Connection, Transport } from "./clients.ts";

/** How many frames that no other limit counts, such as pings, a client can send between two of our pings. */
const extraFramesMax = 100;

export function createSocketServer({ bytesMax }: InputLimits): WebSocketServer {
  const options = {
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    autoPong: false,
    maxPayload: bytesMax,
    // Empty fragments take time, but don't count toward the size.
    maxFragments: 128,
  };
  return new WebSocketServer(options);
}

export class SocketTransport implements Transport {
  readonly stream: Duplex;
  readonly #socket: WebSocket;
  readonly #clock: Clock;
  #extraFrames = 0;
  /** When the ping without an answer was sent, or null. */
  #pingedAt: number | null = null;

  constructor(socket: WebSocket, stream: Duplex, clock: Clock) {
    this.#socket = socket;
    this.stream = stream;
    this.#clock = clock;
  }

  /** Passes on what the client sends. */
  serve(connection: Connection, limits: InputLimits): void {
    const { stream } = this;
    const socket = this.#socket;
    // `ws` has told the client what was invalid. It would go on reading until the client closes too.
    socket.on("error", () => stream.destroy());
    socket.on("pong", () => {
      this.#countExtraFrame();
      if (this.#pingedAt !== null) connection.measured?.(this.#clock.monotonic() - this.#pingedAt);
      this.#pingedAt = null;
    });
    socket.on("ping", (data) => {
      this.#countExtraFrame();
      // Otherwise, a client that pings and never reads would fill our memory with answers.
      if (stream.writable && stream.writableLength === 0) socket.pong(data);
    });
    socket.on("message", (data) => {
      if (connection.isEnded) return this.#countExtraFrame();
      try {
        const json = String(data);
        requireModest(json, limits);
        connection.receive(JSON.parse(json) as JsonValue);
      } catch (error) {
        connection.failed(
          error instanceof Refusal ? error : new Refusal("invalid_input", "The request is not valid JSON."),
        );
      }
    });
  }

  /** Without compression, `ws` writes its own frames in one step, so ours never end up inside them. */
  write(shared: string, personal: string): void {
    if (this.#socket.readyState === this.#socket.OPEN) this.stream.write(textFrame(shared, personal));
  }

  /** The ping waits behind all messages, so this also finds clients that have stopped reading. */
  ping(): boolean {
    if (this.#pingedAt !== null) return false;
    this.#pingedAt = this.#clock.monotonic();
    this.#extraFrames = 0;
    // Buffer the ping, so that it's sent in one write with the heartbeat that follows.
    if (this.stream.writableCorked === 0) this.stream.cork();
    this.#socket.ping();
    return true;
  }

  end(): void {
    this.#socket.close(1000);
  }

  #countExtraFrame(): void {
    if (++this.#extraFrames > extraFramesMax) this.stream.destroy();
  }
}

/** The last frame, and the bytes of its shared part. */
let last = { shared: "", bytes: Buffer.alloc(0), personal: "", frame: Buffer.from([0x81, 0]) };

/** RFC 6455, section 5.2. */
function textFrame(shared: string, personal: string): Buffer {
  const isShared = shared === last.shared;
  if (isShared && personal === last.personal) return last.frame;
  const bytes = isShared ? last.bytes : Buffer.from(shared);
  const length = bytes.length + Buffer.byteLength(personal);
  const header =
    length < 126
      ? [0x81, length]
      : length < 65_536
        ? [0x81, 126, length >> 8, length]
        : [0x81, 127, 0, 0, 0, 0, length >> 24, length >> 16, length >> 8, length];
  const frame = Buffer.allocUnsafe(header.length + length);
  frame.set(header);
  frame.set(bytes, header.length);
  frame.write(personal, header.length + bytes.length);
  last = { shared, bytes, personal, frame };
  return frame;
}
