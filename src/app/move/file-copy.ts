/** Copies files between any two places. Each is read back and compared with its hash. */

import { present } from "#base/assert.ts";
import { encryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import type { Bucket } from "#engines/blobs/bucket/port.ts";
import { verified } from "#engines/blobs/bucket/verified.ts";
import type { BlobEncryption } from "#engines/blobs/encryption.ts";
import { BlobError } from "#engines/blobs/port.ts";
import { MoveRefused } from "#engines/store/move/departure.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "#kernel/files/blob-holds.ts";
import type { RowSource } from "./row-copy.ts";

/** Small files are limited by the time of a request, not by the network. */
const parallelMax = 8;
const pageMax = 500;

export interface FilePlace {
  readonly bucket: Bucket;
  readonly keyOf: (sha256: string) => string;
  /** Gets a file that is missing here from the other nodes of a cluster. */
  readonly fetch?: (sha256: string) => Promise<unknown>;
}

export interface FileCopyEnds {
  readonly source: FilePlace;
  readonly target: FilePlace;
  /** The school's file encryption, which is the same for the source and the target. */
  readonly encryption: BlobEncryption;
}

type BlobRow = Pick<BlobTables["blobs"], "sha256" | "bytes" | "released_at">;

export class FileCopy {
  files = 0;
  bytes = 0;
  /** Files in use that the source doesn't have undamaged. */
  readonly lost = new Set<string>();
  readonly #rows: RowSource;
  readonly #source: FilePlace;
  readonly #target: FilePlace;

  constructor(rows: RowSource, { source, target, encryption }: FileCopyEnds) {
    this.#rows = rows;
    this.#source = { ...source, bucket: encryptedBucket(source.bucket, encryption) };
    this.#target = { ...target, bucket: encryptedBucket(target.bucket, encryption) };
  }

  /** Copies every file that has a row. `onProgress` gets the share that is done. */
  async copyAll(onProgress: (fraction: number) => void): Promise<void> {
    for (let after: string | undefined = ""; after !== undefined;) {
      const page: BlobRow[] = await this.#select(">", after);
      // Hashes are spread evenly, so their first digits tell how far we are.
      await this.#copyEach(page, (sha256) => onProgress(Number.parseInt(sha256.slice(0, 4), 16) / 0x10000));
      after = page.at(-1)?.sha256;
    }
  }

  /** Copies those of these files that the target doesn't have yet. */
  async copyNew(names: readonly string[]): Promise<void> {
    const { bucket, keyOf } = this.#target;
    const unique = [...new Set(names)];
    while (unique.length > 0) {
      const rows = await this.#select("in", unique.splice(-pageMax));
      const found = await Promise.all(rows.map(({ sha256 }) => bucket.stat(keyOf(sha256))));
      await this.#copyEach(
        rows.filter((_row, index) => found[index] === null),
        () => {},
      );
    }
  }

  #select(operator: ">" | "in", value: string | readonly string[]): Promise<BlobRow[]> {
    return this.#rows.read((database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blobs")
        .select(["sha256", "bytes", "released_at"])
        .where("sha256", operator, value)
        .where("collected_at", "is", null)
        .orderBy("sha256")
        .limit(pageMax)
        .execute(),
    );
  }

  async #copyEach(rows: readonly BlobRow[], onCopied: (sha256: string) => void): Promise<void> {
    const waiting = rows.toReversed();
    const work = async () => {
      for (let row = waiting.pop(); row !== undefined; row = waiting.pop()) {
        await this.#copy(row);
        onCopied(row.sha256);
      }
    };
    await Promise.all(Array.from({ length: parallelMax }, work)).finally(() => waiting.splice(0));
  }

  async #copy({ sha256, bytes, released_at: releasedAt }: BlobRow): Promise<void> {
    const [source, target] = [this.#source, this.#target];
    if (!(await isIntact(target, sha256))) {
      await source.fetch?.(sha256);
      const open = async () =>
        present(await source.bucket.get(source.keyOf(sha256)), "the file was just there");
      const isCopied =
        (await source.bucket.stat(source.keyOf(sha256))) !== null &&
        (await unlessDamaged(target.bucket.put(target.keyOf(sha256), { sha256, bytes, open })));
      if (!isCopied) {
        if (releasedAt === null) this.lost.add(sha256);
        return;
      }
      if (!(await isIntact(target, sha256)))
        throw new MoveRefused(
          `${target.bucket.location} returns other bytes than it got for the file ${sha256}.`,
        );
    }
    this.lost.delete(sha256);
    this.files++;
    this.bytes += bytes;
  }
}

/** Reads the whole file, and compares it with its hash. */
export async function isIntact({ bucket, keyOf }: FilePlace, sha256: string): Promise<boolean> {
  const body = await bucket.get(keyOf(sha256));
  if (body === null) return false;
  return unlessDamaged(
    (async () => {
      for await (const _chunk of verified(body, sha256));
    })(),
  );
}

/** Returns false if `work` met a damaged file. */
async function unlessDamaged(work: Promise<void>): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (error instanceof BlobError) return false;
    throw error;
  }
}
