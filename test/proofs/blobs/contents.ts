/** The files that the proofs send, and a check for them. Every process with the same seed has the same files. */
import assert from "node:assert/strict";
import { createCipheriv, createHash } from "node:crypto";
import type { BlobStore } from "#engines/blobs/port.ts";

const noiseBytes = 4 << 20;
// Encrypted zeros look random and are fast.
const noise = createCipheriv("aes-128-ctr", Buffer.alloc(16, 1), Buffer.alloc(16)).update(
  Buffer.alloc(noiseBytes),
);

/** The file with this number: `size` bytes with a unique beginning. */
export function contentOf(number: number, size: number): Buffer {
  const content = Buffer.from(noise.subarray(0, size));
  if (size >= 8) content.writeBigUInt64BE(BigInt(number));
  return content;
}

export function shaOf(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}

/** Chunks of irregular size, as from a network. */
export async function* chunksOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.byteLength;) {
    const next = at + 1 + ((at * 7_919 + 60_000) % 65_536);
    yield bytes.subarray(at, next);
    at = next;
  }
}

/** Throws unless the store returns all of `content` under its name. */
export async function demandWhole(blobs: BlobStore, content: Buffer): Promise<void> {
  const chunks: Buffer[] = [];
  for await (const chunk of await blobs.open(shaOf(content))) chunks.push(chunk as Buffer);
  assert.ok(Buffer.concat(chunks).equals(content), "the bytes come back as they were sent");
}
