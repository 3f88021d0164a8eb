/** A blob's file on this machine, which is encrypted unless it was stored without a key, as from a decrypted backup. */
import type { Readable } from "node:stream";
import { headerBytes, isEncrypted, openHeader, rewrap } from "#engines/encryption/file-header.ts";
import { decryptSegments, plainSize, storedRange } from "#engines/encryption/files.ts";
import type { Key, Keys } from "#engines/encryption/keys.ts";
import { asBlobError, streamOver } from "../encryption.ts";
import type { PortFile } from "./file-port.ts";
import { type ReadBlobOptions, readBlob, readRange } from "./read-blob.ts";

type OpenFile = ReadBlobOptions["file"];

export interface StoredBlob {
  /** The size of its contents. */
  readonly bytes: number;
  readonly storedBytes: number;
  /** Null if it isn't encrypted. */
  readonly header: Buffer | null;
}

export async function describeBlob(file: OpenFile, sha256: string): Promise<StoredBlob> {
  const buffer = Buffer.alloc(headerBytes);
  const [{ bytes: storedBytes }, count] = await Promise.all([file.stat(), file.read(buffer, 0)]);
  const head = buffer.subarray(0, count);
  return isEncrypted(head, sha256)
    ? { bytes: plainSize(storedBytes), storedBytes, header: head }
    : { bytes: storedBytes, storedBytes, header: null };
}

/**
 * Like `readBlob`, for a file that may be encrypted. Such a file isn't hashed again: it was when it was encrypted, and
 * each segment is checked. Throws `KeyMissing` without its key.
 */
export async function readStoredBlob(options: ReadBlobOptions, keys: Keys): Promise<Readable> {
  const { file, sha256, range } = options;
  let onDamage = () => {};
  try {
    const { bytes, storedBytes, header } = await describeBlob(file, sha256);
    if (header === null) return readBlob(options);
    onDamage = () => options.onDamage(bytes);
    const { fileKey } = openHeader(header, sha256, keys);
    const { start, end } =
      range === undefined ? { start: headerBytes, end: storedBytes } : storedRange(range);
    const to = Math.max(start, Math.min(end + 1, storedBytes));
    const source = readRange({ file, sha256, from: start, to, verify: false, onDamage });
    return streamOver(source, decryptSegments(source, fileKey, range), onDamage);
  } catch (error) {
    await file.close();
    throw asBlobError(error, onDamage);
  }
}

/** Puts an encrypted file under `key` by changing only its header. Returns false for a plain file. */
export async function rewrapBlob(
  file: PortFile,
  sha256: string,
  wrapping: { readonly keys: Keys; readonly key: Key },
): Promise<boolean> {
  const { header } = await describeBlob(file, sha256);
  if (header === null) return false;
  const { changedAt } = await file.stat();
  for (const { position, bytes } of rewrap(header, sha256, wrapping)) {
    await file.write([bytes], position);
    await file.sync();
  }
  // Restore the modification time, because the cleanup of unused files goes by it.
  await file.setChangedAt(changedAt);
  return true;
}
