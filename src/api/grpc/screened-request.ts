/**
 * A request for the library, which parses each message as soon as it has arrived. This one holds a message back until
 * it has passed the same checks as a unary call: who sent it, and how many values it has.
 */

import { Http2ServerRequest, type IncomingHttpHeaders, type ServerHttp2Stream } from "node:http2";
import type { DescMessage } from "@bufbuild/protobuf";
import { compressionBrotli, compressionGzip } from "@connectrpc/connect-node";
import { type InputLimits, requireModest } from "#kernel/run/input-limits.ts";
import { smallBodyBytesMax } from "#kernel/run/screening.ts";
import { compressedFlag, headBytes } from "./message-size.ts";
import { requireFewValues } from "./message-values.ts";

export interface MessageChecks {
  readonly type: DescMessage;
  readonly limits: InputLimits;
  readonly messageBytesMax: number;
  /** Refuses if the client may not send a message of this size. Only asked once. */
  screen(bytes: number): Promise<unknown>;
  /** Converts a refusal to the library's error. */
  failed(error: unknown): unknown;
}

export class ScreenedRequest extends Http2ServerRequest {
  readonly #checks: MessageChecks;
  #isScreened = false;

  constructor(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: string[],
    checks: MessageChecks,
  ) {
    super(stream, headers, {}, rawHeaders);
    this.#checks = checks;
  }

  /** The library reads with this. Yields whole messages, each with its head. It refuses what is too large or incomplete itself. */
  override async *iterator(): AsyncGenerator<Buffer, undefined> {
    let chunks: Buffer[] = [];
    let bytes = 0;
    let needed = headBytes;
    for await (const chunk of super.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes < needed) continue;
      let rest: Buffer = chunks.length === 1 ? chunk : Buffer.concat(chunks);
      for (needed = sizeOfNext(rest); rest.length >= needed; needed = sizeOfNext(rest)) {
        if (needed - headBytes <= this.#checks.messageBytesMax) await this.#check(rest.subarray(0, needed));
        yield rest.subarray(0, needed);
        rest = rest.subarray(needed);
      }
      if (needed - headBytes > this.#checks.messageBytesMax) {
        yield rest;
        return;
      }
      [chunks, bytes] = [[rest], rest.length];
    }
    if (bytes > 0) yield Buffer.concat(chunks);
  }

  async #check(envelope: Buffer): Promise<void> {
    const { type, limits, messageBytesMax, screen, failed } = this.#checks;
    const isCompressed = (envelope.readUInt8(0) & compressedFlag) !== 0;
    let message: Uint8Array = envelope.subarray(headBytes);
    try {
      if (!this.#isScreened && (isCompressed || message.length > smallBodyBytesMax)) {
        this.#isScreened = true;
        // A few compressed bytes can become the largest message.
        await screen(isCompressed ? smallBodyBytesMax + message.length : message.length);
      }
      if (isCompressed) {
        const compression = this.headers["grpc-encoding"] === "br" ? compressionBrotli : compressionGzip;
        message = await compression.decompress(message, messageBytesMax);
      }
      if (!this.headers["content-type"]?.includes("json")) requireFewValues(type, message, limits);
      else requireModest(Buffer.from(message).toString(), limits);
    } catch (error) {
      throw failed(error);
    }
  }
}

/** The size of the next message with its head, or of the head if that is incomplete. */
function sizeOfNext(bytes: Buffer): number {
  return bytes.length < headBytes ? headBytes : headBytes + bytes.readUInt32BE(1);
}
