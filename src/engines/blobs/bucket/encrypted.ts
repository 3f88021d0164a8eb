/**
 * A bucket that encrypts blobs and the chunks of uploads: every object whose key ends with the SHA-256 of its contents.
 * Plain objects, such as those of a decrypted backup, are read as they are.
 *
 * Browsers can't decrypt. So if they download from the bucket or a CDN, audio and video are stored as they are, and
 * only those get links.
 */
import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { headerBytes, isEncrypted, isWrappedBy, openHeader } from "#engines/encryption/file-header.ts";
import {
  decryptFile,
  decryptSegments,
  encryptedSize,
  fileEncryptor,
  plainSize,
  storedRange,
  takeAtLeast,
} from "#engines/encryption/files.ts";
import { asBlobError, type BlobEncryption, streamOver } from "../encryption.ts";
import { isRecording, recordingHeadBytes } from "../local/media-type.ts";
import type { BlobRange } from "../port.ts";
import { blobNotFound } from "../refusals.ts";
import type { Bucket, Content } from "./port.ts";
import { verified } from "./verified.ts";

export interface EncryptedBucket extends Bucket {
  /** Whether the object should be under the current key, but isn't. */
  needsEncrypting(key: string): Promise<boolean>;
  /** Stores the object again if it needs it, because objects can't be changed in place. Returns whether it did. */
  reencrypt(key: string): Promise<boolean>;
}

const nameIn = (key: string) => /[0-9a-f]{64}$/.exec(key)?.[0] ?? null;

/** `list` still has the sizes as they are stored. */
export function encryptedBucket(bucket: Bucket, { keys, currentKey }: BlobEncryption): EncryptedBucket {
  /** The first bytes of an object that isn't empty. */
  async function headOf(key: string, bytes = headerBytes): Promise<Buffer> {
    const body = await bucket.get(key, { start: 0, end: bytes - 1 });
    return body === null ? Buffer.alloc(0) : buffer(body);
  }

  async function stat(key: string) {
    const [object, name] = [await bucket.stat(key), nameIn(key)];
    if (object === null || name === null || object.bytes < headerBytes) return object;
    return isEncrypted(await headOf(key), name) ? { ...object, bytes: plainSize(object.bytes) } : object;
  }

  async function get(key: string, range?: BlobRange): Promise<Readable | null> {
    const name = nameIn(key);
    if (name === null) return bucket.get(key, range);
    if (range !== undefined) return getRange(key, name, range);
    const body = await bucket.get(key);
    return body && streamOver(body, decryptFile(body, name, keys));
  }

  async function getRange(key: string, name: string, range: BlobRange): Promise<Readable | null> {
    const header = await headOf(key);
    if (isEncrypted(header, name)) {
      const { fileKey } = await Promise.try(openHeader, header, name, keys).catch((error: unknown) =>
        Promise.reject(asBlobError(error)),
      );
      const body = await bucket.get(key, storedRange(range));
      return body && streamOver(body, decryptSegments(body, fileKey, range));
    }
    const body = await bucket.get(key, range);
    if (body === null) return null;
    const stream = streamOver(body, body);
    try {
      // Nothing checks a range of a plain object, so make sure that it wasn't encrypted between the two requests.
      if (!isEncrypted(await headOf(key), name)) return stream;
    } catch (error) {
      stream.destroy();
      throw error;
    }
    stream.destroy();
    return getRange(key, name, range);
  }

  async function staysPlain({ open }: Content): Promise<boolean> {
    if (bucket.linkOrigin === null) return false;
    const source = await open();
    const head = takeAtLeast(source[Symbol.asyncIterator](), recordingHeadBytes);
    return isRecording(await head.finally(() => source.destroy()));
  }

  async function put(key: string, content: Content): Promise<void> {
    const name = nameIn(key);
    const masterKey = name === null ? null : await currentKey();
    if (name === null || masterKey === null || (await staysPlain(content))) return bucket.put(key, content);
    const encrypt = fileEncryptor(masterKey, name);
    async function open(): Promise<Readable> {
      const source = await content.open();
      return streamOver(source, encrypt(verified(source, key.slice(-64))));
    }
    return bucket.put(key, { bytes: encryptedSize(content.bytes), sha256: null, open });
  }

  async function needsEncrypting(key: string): Promise<boolean> {
    const [masterKey, name] = [await currentKey(), nameIn(key)];
    if (masterKey === null || name === null) return false;
    const object = await bucket.stat(key);
    if (object === null) return false;
    const head = object.bytes === 0 ? Buffer.alloc(0) : await headOf(key, recordingHeadBytes);
    if (isEncrypted(head, name)) return !isWrappedBy(head, name, masterKey.id);
    return bucket.linkOrigin === null || !(await isRecording(head));
  }

  return {
    ...bucket,
    stat,
    get,
    put,
    needsEncrypting,
    async reencrypt(key) {
      const object = (await needsEncrypting(key)) ? await stat(key) : null;
      if (object === null) return false;
      const open = async () => (await get(key)) ?? Promise.reject(blobNotFound());
      await put(key, { bytes: object.bytes, sha256: nameIn(key), open });
      return true;
    },
    async link(key, servedAs) {
      // Only recordings get links. Any other plain file could be encrypted while its link is still valid, and browsers can't decrypt.
      const isLinked =
        ((await bucket.stat(key))?.bytes ?? 0) > 0 &&
        (await isRecording(await headOf(key, recordingHeadBytes)));
      return (isLinked && (await bucket.link?.(key, servedAs))) || null;
    },
  };
}
