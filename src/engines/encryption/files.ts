/**
 * Encrypts files in segments, so that any range can be read and checked without the rest. This is the STREAM
 * construction (Hoang, Reyhanitabar, Rogaway and Vizár, "Online Authenticated-Encryption and its Nonce-Reuse
 * Misuse-Resistance", CRYPTO 2015), which age and Tink use too, with AES-256-GCM.
 *
 *     header · segment · segment · … · last segment          segment: 64 KiB of ciphertext · tag (16 bytes)
 *
 * A segment's nonce is its number and whether it's the last one, so segments can't be swapped, dropped or added. The
 * last one is always shorter than the others, if necessary empty. So a reader needn't know the size of the file.
 */
import { decrypt, encrypt, nonceBytes, tagBytes } from "./aead.ts";
import { CiphertextDamaged, headerBytes, isEncrypted, newHeader, openHeader } from "./file-header.ts";
import type { Key, Keys } from "./keys.ts";

export const segmentBytes = 64 * 1024;
const storedSegmentBytes = segmentBytes + tagBytes;

type Bytes = AsyncIterable<Uint8Array>;

/** The first and the last byte. */
interface Range {
  readonly start: number;
  readonly end: number;
}

export function encryptedSize(plainBytes: number): number {
  return headerBytes + plainBytes + (Math.floor(plainBytes / segmentBytes) + 1) * tagBytes;
}

export function plainSize(encryptedBytes: number): number {
  const bytes = encryptedBytes - headerBytes;
  return Math.max(0, bytes - Math.ceil(bytes / storedSegmentBytes) * tagBytes);
}

/** Makes a new file key, and returns a function that encrypts with it. Only repeat that for the same contents. */
export function fileEncryptor(key: Key, name: string): (plaintext: Bytes) => AsyncGenerator<Uint8Array> {
  const { header, fileKey } = newHeader(key, name);
  return async function* (plaintext) {
    yield header;
    let number = 0;
    for await (const segment of inChunks(plaintext, segmentBytes))
      yield encrypt(fileKey, nonceOf(number++, segment.length < segmentBytes), segment);
  };
}

/**
 * The contents of a whole file. One that isn't encrypted is passed on as it is. Throws `KeyMissing`, or
 * `CiphertextDamaged` when it gets to the damage.
 */
export async function* decryptFile(stored: Bytes, name: string, keys: Keys): AsyncGenerator<Uint8Array> {
  const chunks = stored[Symbol.asyncIterator]();
  try {
    const head = await takeAtLeast(chunks, headerBytes);
    async function* from(position: number): AsyncGenerator<Uint8Array> {
      if (head.length > position) yield head.subarray(position);
      yield* { [Symbol.asyncIterator]: () => chunks };
    }
    if (isEncrypted(head, name))
      yield* decryptSegments(from(headerBytes), openHeader(head, name, keys).fileKey);
    else yield* from(0);
  } finally {
    await chunks.return?.();
  }
}

/** Where the segments with these bytes are stored. The range can end after the file does. */
export function storedRange({ start, end }: Range): Range {
  const positionOf = (number: number) => headerBytes + number * storedSegmentBytes;
  return {
    start: positionOf(Math.floor(start / segmentBytes)),
    end: positionOf(Math.floor(end / segmentBytes) + 1) - 1,
  };
}

/** Decrypts the bytes at `storedRange(range)`, or all after the header. Yields nothing that hasn't been checked. */
export async function* decryptSegments(
  stored: Bytes,
  fileKey: Uint8Array,
  range?: Range,
): AsyncGenerator<Uint8Array> {
  const { start, end } = range ?? { start: 0, end: Number.POSITIVE_INFINITY };
  let number = Math.floor(start / segmentBytes);
  for await (const segment of inChunks(stored, storedSegmentBytes)) {
    const position = number * segmentBytes;
    const plaintext = decrypt(fileKey, nonceOf(number++, segment.length < storedSegmentBytes), segment);
    if (plaintext === null) throw new CiphertextDamaged();
    if (plaintext.length > 0) yield plaintext.subarray(Math.max(0, start - position), end + 1 - position);
    if (position + plaintext.length > end) return;
  }
  if (range !== undefined) throw new CiphertextDamaged();
}

function nonceOf(number: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(nonceBytes);
  nonce.writeUIntBE(number, nonceBytes - 7, 6);
  nonce.writeUInt8(Number(isLast), nonceBytes - 1);
  return nonce;
}

/** Chunks of exactly `size` bytes, and then the rest, even if it's empty. */
async function* inChunks(source: Bytes, size: number): AsyncGenerator<Uint8Array> {
  let waiting: Uint8Array[] = [];
  let missing = size;
  for await (let chunk of source) {
    while (chunk.length >= missing) {
      const end = chunk.subarray(0, missing);
      yield waiting.length === 0 ? end : Buffer.concat([...waiting, end]);
      chunk = chunk.subarray(missing);
      waiting = [];
      missing = size;
    }
    if (chunk.length > 0) waiting.push(chunk);
    missing -= chunk.length;
  }
  yield Buffer.concat(waiting);
}

/** Fewer bytes only if the source ends. */
export async function takeAtLeast(chunks: AsyncIterator<Uint8Array>, bytes: number): Promise<Buffer> {
  let head = Buffer.alloc(0);
  while (head.length < bytes) {
    const next = await chunks.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  return head;
}
