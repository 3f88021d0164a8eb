/** Sends files between nodes, in chunks, no faster than the reader. */

import type { ClientHttp2Session } from "node:http2";
import { Readable } from "node:stream";
import { Unavailable } from "#engines/errors.ts";
import type { BulkConnection } from "./bulk.ts";
import { clientOn, sentenceOf } from "./client.ts";
import { whole } from "./codec.ts";
import type { Caller, OpenBlobRequest, OpenBlobResponse } from "./generated/raft.ts";

/** The largest chunk of a file in one message. */
const chunkBytesMax = 256 * 1024;

/** A file from a peer, or null if it does not have it. Rejects with `Unavailable`, and the stream fails with it too. */
export function openPeerBlob(
  bulk: BulkConnection,
  wanted: { readonly caller: Caller; readonly sha256: string; readonly offset: number },
): Promise<Readable | null> {
  const opened = Promise.withResolvers<Readable | null>();
  // The connection stays open until the stream has ended.
  bulk.with((session) => transfer(session, wanted, opened.resolve)).catch(opened.reject);
  return opened.promise;
}

async function transfer(
  session: ClientHttp2Session,
  { caller, sha256, offset }: { readonly caller: Caller; readonly sha256: string; readonly offset: number },
  onOpen: (file: Readable | null) => void,
): Promise<void> {
  const leaving = new AbortController();
  try {
    const frames = clientOn(session)
      .openBlob({ caller, sha256, offset: BigInt(offset) }, { signal: leaving.signal })
      [Symbol.asyncIterator]();
    const first = await frames.next();
    if (first.done === true || first.value.frame.case !== "isFound")
      throw new Unavailable("the other node's response can't be read");
    if (!first.value.frame.value) return onOpen(null);
    const file = Readable.from(chunksOf(frames), { objectMode: false, highWaterMark: chunkBytesMax });
    const closed = new Promise<void>((resolve) => file.once("close", resolve));
    onOpen(file);
    await closed;
  } catch (cause) {
    throw cause instanceof Unavailable ? cause : new Unavailable(sentenceOf(cause), { cause });
  } finally {
    leaving.abort();
  }
}

async function* chunksOf(frames: AsyncIterator<OpenBlobResponse>): AsyncGenerator<Uint8Array> {
  try {
    for (;;) {
      const next = await frames.next();
      if (next.done === true) return;
      if (next.value.frame.case === "data") yield next.value.frame.value;
    }
  } catch (cause) {
    throw new Unavailable(`the file transfer was interrupted: ${sentenceOf(cause)}`, { cause });
  }
}

/** Serves a file to a peer. `signal` is aborted when the peer disconnects. */
export async function* serveBlob(
  request: OpenBlobRequest,
  open: (sha256: string, offset: number) => Promise<Readable | null>,
  signal: AbortSignal,
): AsyncGenerator<{
  readonly frame:
    | { readonly case: "isFound"; readonly value: boolean }
    | { readonly case: "data"; readonly value: Uint8Array<ArrayBuffer> };
}> {
  const file = await open(request.sha256, whole(request.offset));
  if (file === null) {
    yield { frame: { case: "isFound", value: false } };
    return;
  }
  const leave = () => file.destroy();
  signal.addEventListener("abort", leave);
  try {
    yield { frame: { case: "isFound", value: true } };
    for await (const chunk of inChunks(file)) yield { frame: { case: "data", value: chunk } };
  } finally {
    signal.removeEventListener("abort", leave);
    file.destroy();
  }
}

/** The bytes of `source` in chunks that fit a message. */
export async function* inChunks(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  for await (const chunk of source)
    for (let at = 0; at < chunk.length; at += chunkBytesMax)
      yield chunk.subarray(at, at + chunkBytesMax) as Uint8Array<ArrayBuffer>;
}
