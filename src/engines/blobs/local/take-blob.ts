/**
 * Stores a blob from another node. Its name is known from the start, so it is written next to the blobs, hashed on the
 * way, and put in place only if it matches. It replaces the local copy, which may be damaged.
 */
import { createHash } from "node:crypto";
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
  const { files, paths, id, blob, source, interruption, heard, demandRoom, now } = taking;
  const part = await files.open(paths.part(id), "create");
  try {
    const hash = createHash("sha256");
    const demandFits = async (bytes: number) => {
      if (bytes > blob.bytes) throw wrongBytes(blob);
    };
    const checkpoint = async () => {
      await part.sync();
      await demandRoom();
    };
    const reading = { file: part, from: 0, hash, demandFits, checkpoint };
    const taken = await takeBytes(source, reading, interruption, heard);
    if (taken.brokenBy !== null) throw taken.brokenBy.cause;
    if (taken.bytes !== blob.bytes || hash.digest("hex") !== blob.sha256) throw wrongBytes(blob);
    await part.setChangedAt(now);
    await part.sync();
  } finally {
    await part.close();
  }
}

function wrongBytes({ sha256 }: BlobStat): BlobError {
  return new BlobError("damaged", `The data received for the file ${sha256} doesn't match it.`);
}
