/**
 * Reads a blob with constant memory. A complete read is hashed on the way, and the last chunk is held back until the
 * hash is right. So no one ever gets a complete but damaged file.
 */

import { createHash, type Hash } from "node:crypto";
import { Readable } from "node:stream";
import { assert } from "#base/assert.ts";
import type { BlobError } from "../port.ts";
import { blobDamaged } from "../refusals.ts";
import type { PortFile } from "./file-port.ts";

const chunkBytes = 256 * 1024;

export interface ReadBlobOptions {
  readonly file: Pick<PortFile, "stat" | "read" | "close">;
  readonly sha256: string;
  /** The first and the last byte. Default: all. */
  readonly range: { readonly start: number; readonly end: number } | undefined;
  /** Gets the size of the damaged file. */
  readonly onDamage: (bytes: number) => void;
}

/** A stream of the blob in an open file. The file is closed in any case. */
export async function readBlob({ file, sha256, range, onDamage }: ReadBlobOptions): Promise<Readable> {
  try {
    const { bytes } = await file.stat();
    const { start, end } = range ?? { start: 0, end: bytes - 1 };
    assert(
      range === undefined || (start >= 0 && start <= end && end < bytes),
      `bytes ${start} to ${end} do not lie in a blob of ${bytes}`,
    );
    const verify = start === 0 && end === bytes - 1;
    return new BlobReader({
      file,
      sha256,
      from: start,
      to: end + 1,
      verify,
      onDamage: () => onDamage(bytes),
    });
  } catch (error) {
    await file.close();
    throw error;
  }
}

/** A stream of part of an open file. The file is closed in any case. */
export function readRange(reading: BlobReading): Readable {
  return new BlobReader(reading);
}

interface BlobReading {
  readonly file: ReadBlobOptions["file"];
  readonly sha256: string;
  /** The first byte, and the one after the last. */
  readonly from: number;
  readonly to: number;
  /** Whether to check the bytes against the blob's name. */
  readonly verify: boolean;
  /** Called if they don't match, or if the file is too short. */
  readonly onDamage: () => void;
}

/** A stream of the bytes. Closes the file when it ends, fails or is destroyed. */
class BlobReader extends Readable {
  readonly #reading: BlobReading;
  readonly #hash: Hash | null;
  #position: number;
  #busy: Promise<void> | null = null;

  constructor(reading: BlobReading) {
    super({ highWaterMark: chunkBytes });
    this.#reading = reading;
    this.#hash = reading.verify ? createHash("sha256") : null;
    this.#position = reading.from;
  }

  override _read(): void {
    this.#busy = this.#readChunk().catch((error: unknown) => {
      this.destroy(error instanceof Error ? error : new Error(String(error)));
    });
  }

  override _destroy(error: Error | null, callback: (error?: Error | null) => void): void {
    // A running read still uses the file.
    void Promise.resolve(this.#busy)
      .then(() => this.#reading.file.close())
      .then(() => callback(error), callback);
  }

  async #readChunk(): Promise<void> {
    const { file, to } = this.#reading;
    if (this.#position === to) {
      if (this.#position === this.#reading.from) this.#demandUndamaged();
      this.push(null);
      return;
    }
    const buffer = Buffer.allocUnsafe(Math.min(chunkBytes, to - this.#position));
    const count = await file.read(buffer, this.#position);
    if (count === 0) throw this.#damaged();
    const chunk = count === buffer.byteLength ? buffer : buffer.subarray(0, count);
    this.#position += count;
    this.#hash?.update(chunk);
    if (this.#position === to) this.#demandUndamaged();
    this.push(chunk);
  }

  #demandUndamaged(): void {
    if (this.#hash !== null && this.#hash.digest("hex") !== this.#reading.sha256) throw this.#damaged();
  }

  #damaged(): BlobError {
    this.#reading.onDamage();
    return blobDamaged();
  }
}
