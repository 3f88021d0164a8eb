/**
 * Stores a blob whose name is known from the start, such as one from another node. It is written next to the blobs, hashed
 * and encrypted on the way, and put in place only if it matches. It replaces the local copy, which may be damaged.
 */
import { encryptedSize, fileEncryptor } from "#engines/encryption/files.ts";
import type { Key } from "#engines/encryption/keys.ts";
import { verified } from "../bucket/verified.ts";
import { BlobError, type BlobStat } from "../port.ts";
import type { FilePort } from "./file-port.ts";
import type { BlobPaths } from "./paths.ts";
import { type Interruption, takeBytes } from "./take-bytes.ts";

export interface BlobTaking {
  readonly files: FilePort;
  readonly paths: BlobPaths;
  /** A temporary name. Leftovers are deleted when the store starts. */
  readonly id: string;
  readonly blob: BlobStat;
  readonly source: AsyncIterable<Uint8Array>;
  /** Null to store it as it is. */
  readonly key: Key | null;
  readonly interruption: Interruption;
  /** Called when bytes have arrived. */
  readonly heard: () => void;
  /** Throws if the disk has no space for the rest. */
  readonly demandRoom: () => Promise<void>;
  readonly now: number;
}

/**
 * Resolves when the bytes are durable at `paths.part(id)`. Throws `BlobError` `damaged` if they don't match the blob.
 */
export async function takeBlob(taking: BlobTaking): Promise<void> {
  const { files, paths, id, blob, key, interruption, heard, demandRoom, now } = taking;
  const part = await files.open(paths.part(id), "create");
  try {
    const checked = verified(taking.source, blob.sha256);
    const source = key === null ? checked : fileEncryptor(key, blob.sha256)(checked);
    const storedBytes = key === null ? blob.bytes : encryptedSize(blob.bytes);
    const demandFits = async (bytes: number) => {
      if (bytes > storedBytes) throw wrongBytes(blob);
    };
    const checkpoint = async () => {
      await part.sync();
      await demandRoom();
    };
    const reading = { file: part, from: 0, hash: null, demandFits, checkpoint };
    const taken = await takeBytes(source, reading, interruption, heard);
    if (taken.brokenBy !== null) throw taken.brokenBy.cause;
    if (taken.bytes !== storedBytes) throw wrongBytes(blob);
    await part.setChangedAt(now);
    await part.sync();
  } finally {
    await part.close();
  }
}

function wrongBytes({ sha256 }: BlobStat): BlobError {
  return new BlobError("damaged", `The data received for the file ${sha256} doesn't match it.`);
}
