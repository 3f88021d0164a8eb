/**
 * A minimal WebSocket client (RFC 6455). The players share the machine with the servers, so `ws` would take too much of
 * it. Every server is measured with this one.
 */
import { connect, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";

const chunk = Buffer.alloc(256 * 1_024);
const mask = [0x1f, 0x8b, 0x42, 0xd7];
const opcodes = { text: 1, close: 8, ping: 9, pong: 10 };

export interface SocketOptions {
  readonly url: string;
  readonly headers: string;
  readonly localAddress: string | undefined;
  onOpen(): void;
  onText(text: string): void;
  onClose(): void;
}

export class ClientSocket {
  readonly #socket: Socket;
  readonly #options: SocketOptions;
  #rest: Buffer | null = null;
  #isOpen = false;

  constructor(options: SocketOptions) {
    const { protocol, host, hostname, port, pathname, search } = new URL(options.url);
    const { localAddress } = options;
    this.#options = options;
    const isTls = protocol === "https:";
    const address = hostname.replace(/^\[|\]$/g, "");
    const target = {
      host: address,
      port: Number(port || (isTls ? 443 : 80)),
      noDelay: true,
      ...(localAddress === undefined ? {} : { localAddress }),
      onread: { buffer: chunk, callback: (length: number) => this.#read(chunk.subarray(0, length)) },
    };
    this.#socket = isTls
      ? connectTls({ ...target, ...(isIP(address) === 0 && { servername: address }) })
      : connect(target);
    this.#socket.on("error", () => this.close()).on("close", options.onClose);
    this.#socket.write(
      `GET ${pathname}${search} HTTP/1.1\r\nHost: ${host}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
        `Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n${options.headers}\r\n`,
    );
  }

  send(text: string): void {
    this.#write(opcodes.text, Buffer.from(text));
  }

  close(): void {
    this.#socket.destroy();
  }

  #write(opcode: number, payload: Buffer): void {
    const { length } = payload;
    const size = length < 126 ? [0x80 | length] : [0x80 | 126, length >> 8, length];
    const header = [0x80 | opcode, ...size, ...mask];
    const frame = Buffer.allocUnsafe(header.length + length);
    frame.set(header);
    for (let at = 0; at < length; at++) frame[header.length + at] = (payload[at] ?? 0) ^ (mask[at % 4] ?? 0);
    if (this.#socket.writable) this.#socket.write(frame);
  }

  #read(received: Buffer): boolean {
    let bytes = this.#rest === null ? received : Buffer.concat([this.#rest, received]);
    for (let used = this.#take(bytes); used > 0; used = this.#take(bytes)) bytes = bytes.subarray(used);
    this.#rest = bytes.length === 0 ? null : Buffer.from(bytes);
    return true;
  }

  /** Handles the handshake's answer or one frame. Returns its length, or 0 if it isn't complete. */
  #take(bytes: Buffer): number {
    if (bytes.length < 2 || this.#socket.destroyed) return 0;
    if (!this.#isOpen) {
      const end = bytes.indexOf("\r\n\r\n");
      if (end < 0) return 0;
      this.#isOpen = bytes.toString("latin1", 9, 12) === "101";
      if (this.#isOpen) this.#options.onOpen();
      else this.close();
      return end + 4;
    }
    const size = bytes.readUInt8(1);
    const start = size < 126 ? 2 : size === 126 ? 4 : 10;
    if (bytes.length < start) return 0;
    const end = start + (size < 126 ? size : size === 126 ? bytes.readUInt16BE(2) : bytes.readUInt32BE(6));
    if (bytes.length < end) return 0;
    const opcode = bytes.readUInt8(0) & 0x0f;
    if (opcode === opcodes.text) this.#options.onText(bytes.toString("utf8", start, end));
    else if (opcode === opcodes.ping) this.#write(opcodes.pong, bytes.subarray(start, end));
    else if (opcode === opcodes.close) this.close();
    return end;
  }
}
