/** Sends what a read has answered. Nothing is compressed twice, and nothing is sent that the client has. */
import { promisify } from "node:util";
import { brotliCompress, brotliCompressSync, constants, gzip, gzipSync } from "node:zlib";
import type { FastifyReply } from "fastify";
import { LRUCache } from "lru-cache";
import { minuteMs } from "#base/time-units.ts";
import { hashOf } from "#kernel/live/protocol.ts";

/** Shorter texts aren't worth compressing. */
export const compressedBytesMin = 1_024;
/** Up to this size, streams and a trip to another thread cost more than compressing. */
export const syncBytesMax = 32_768;

/** The text of a response. It's only put together if it has to be. */
export interface Body {
  /** Differs whenever the text does. */
  readonly hash: string;
  readonly text: () => string;
}

const brotli = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };
const compressors = {
  br: (text: string) =>
    text.length <= syncBytesMax ? brotliCompressSync(text, brotli) : promisify(brotliCompress)(text, brotli),
  gzip: (text: string) => (text.length <= syncBytesMax ? gzipSync(text) : promisify(gzip)(text)),
};
/**
 * Caches compressed responses by encoding and content hash. So an entry can't be outdated, and only goes to someone whose
 * response is identical.
 */
const compressed = new LRUCache<string, Uint8Array>({
  maxSize: 4 << 20,
  maxEntrySize: 256 << 10,
  sizeCalculation: (bytes) => 256 + bytes.length,
  ttl: 10 * minuteMs,
});

/** A body with this text. */
export function bodyOf(text: string): Body {
  return { hash: hashOf(text), text: () => text };
}

/** Sends `body` with its `ETag`, or 304 if the client already has it. */
export async function sendTagged(
  reply: FastifyReply,
  body: Body,
  mediaType = "application/json",
): Promise<FastifyReply> {
  const { "if-none-match": known, "accept-encoding": accepted } = reply.request.headers;
  const tag = `W/"${body.hash}"`;
  const vary = "Accept, Authorization, Cookie";
  reply.header("etag", tag).header("cache-control", "private, no-cache").header("vary", vary);
  if (known?.split(",").some((each) => each.trim() === tag)) return reply.code(304).send();
  reply.header("content-type", `${mediaType}; charset=utf-8`);
  const encoding = encodingOf(String(accepted));
  if (encoding === undefined) return reply.send(body.text());
  const key = `${encoding} ${body.hash}`;
  let bytes = compressed.get(key);
  if (bytes === undefined) {
    const text = body.text();
    if (text.length < compressedBytesMin) return reply.send(text);
    // A copy, because zlib returns part of a much larger buffer.
    bytes = new Uint8Array(await compressors[encoding](text));
    compressed.set(key, bytes);
  }
  return reply.header("vary", `${vary}, accept-encoding`).header("content-encoding", encoding).send(bytes);
}

/** Picks the compression from a plain Accept-Encoding list, as browsers send it. `@fastify/compress` handles lists with weights. */
function encodingOf(accepted: string): keyof typeof compressors | undefined {
  const names = accepted.includes(";") ? [] : accepted.split(",").map((each) => each.trim());
  return (["br", "gzip"] as const).find((name) => names.includes(name));
}
