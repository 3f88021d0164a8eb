/** Blobs in a bucket, with a cache on each node. */
import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import type { FileCache } from "#engines/blobs/bucket/cache.ts";
import type { EncryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import { verified } from "#engines/blobs/bucket/verified.ts";
import { nodeFiles } from "#engines/blobs/local/file-port.ts";
import { readBlob } from "#engines/blobs/local/read-blob.ts";
import { BlobError, type BlobRange, type Blobs, sha256Pattern } from "#engines/blobs/port.ts";
import { blobNotFound } from "#engines/blobs/refusals.ts";
import type { Log } from "../../declare/log.ts";
import type { SchoolFolder } from "./school-folder.ts";
import type { SharedDatabase, SharedRows } from "./tables.ts";

/** Downloads of larger files skip the cache, so that no one waits for a whole video to see its first second. */
const cachedBytesMax = 16 * 1024 ** 2;
/** A deletion that began this long ago is over, also if its node died. Requests time out much sooner. */
export const deletionMsMax = 15 * minuteMs;

export interface SharedDependencies {
  readonly rows: SharedRows;
  readonly bucket: EncryptedBucket;
  readonly folder: SchoolFolder;
  readonly cache: FileCache;
  readonly clock: Clock;
  readonly log: Log;
}

export function sharedBlobs({ rows, bucket, folder, cache, clock, log }: SharedDependencies): Blobs {
  async function keyOfBlob(sha256: string): Promise<string> {
    if (!sha256Pattern.test(sha256)) throw blobNotFound();
    return (await folder.keys()).blob(sha256);
  }

  async function stat(sha256: string) {
    if (!sha256Pattern.test(sha256)) return null;
    const found = cache.find(sha256) ?? (await bucket.stat(await keyOfBlob(sha256)));
    return found === null ? null : { sha256, bytes: found.bytes };
  }

  async function download(sha256: string, range?: BlobRange): Promise<Readable> {
    const body = await bucket.get(await keyOfBlob(sha256), range);
    if (body === null) throw blobNotFound();
    if (range !== undefined) return body;
    const onDamage = () => log("error", "a file in the storage is damaged", { sha256 });
    // A generator that was never started doesn't close its source.
    return Readable.from(verified(body, sha256, onDamage), { objectMode: false }).on("close", () =>
      body.destroy(),
    );
  }

  const cached = (sha256: string) => cache.load(sha256, () => download(sha256));

  return {
    shared: { location: bucket.location, linkOrigin: bucket.linkOrigin },
    stat,
    async open(sha256, range, options) {
      if (options?.skipsCache === true || bucket.isFolder) return download(sha256, range);
      const bytes = (await stat(sha256))?.bytes ?? 0;
      const isWhole = range === undefined || range.end - range.start + 1 === bytes;
      if (bytes > cachedBytesMax && cache.find(sha256) === null)
        return download(sha256, isWhole ? undefined : range);
      const file = await nodeFiles.open((await cached(sha256)).path, "read");
      return readBlob({ file, sha256, range, onDamage: () => void cache.drop(sha256).catch(() => {}) });
    },
    localPath: async (sha256) => (await cached(sha256)).path,
    reencrypt: async (sha256) => bucket.reencrypt(await keyOfBlob(sha256)),
    link: async (sha256, servedAs) =>
      present(bucket.link, "links are switched on")(await keyOfBlob(sha256), servedAs),
    /** Repairs a damaged blob from this node's cache, the only place that can have another copy. */
    async mend(blob) {
      const copy = cache.find(blob.sha256);
      if (copy === null) return false;
      const open = () => Readable.from(verified(createReadStream(copy.path), blob.sha256));
      try {
        await bucket.put(await keyOfBlob(blob.sha256), { ...blob, open });
        return true;
      } catch (error) {
        if (error instanceof BlobError) return false;
        throw error;
      }
    },
    async *list() {
      const keys = await folder.keys();
      for await (const { key, bytes, storedAt } of bucket.list(keys.blobs)) {
        const sha256 = key.slice(-64);
        if (sha256Pattern.test(sha256) && key === keys.blob(sha256)) yield { sha256, bytes, storedAt };
      }
    },
    async remove(sha256, only) {
      if (!sha256Pattern.test(sha256) || (await folder.otherClaims()).length > 0) return false;
      const key = await keyOfBlob(sha256);
      const object = await bucket.stat(key);
      if (object === null || (only !== undefined && object.storedAt >= only.storedBefore)) return false;
      if (!(await rows.write((db) => beginDeletion(db, sha256, clock.now())))) return false;
      // If this throws, the bucket may still carry out the request. So the row in `blob_deletions` stays until it expires.
      await bucket.remove(key);
      await rows.write((db) => db.deleteFrom("blob_deletions").where("sha256", "=", sha256).execute());
      await cache.drop(sha256);
      return true;
    },
  };
}

/** Marks the blob, unless a row or an upload needs it or another node is deleting it. No clock has a say in this. */
async function beginDeletion(db: SharedDatabase, sha256: string, now: number): Promise<boolean> {
  const [upload] = await db
    .selectFrom("uploads")
    .select("id")
    .where("sha256", "=", sha256)
    .limit(1)
    .execute();
  const blob = await db
    .selectFrom("blobs")
    .select("collected_at")
    .where("sha256", "=", sha256)
    .executeTakeFirst();
  if (upload !== undefined || blob?.collected_at === null || (await isBeingDeleted(db, sha256))) return false;
  await db.insertInto("blob_deletions").values({ sha256, started_at: now }).execute();
  return true;
}

export async function isBeingDeleted(db: SharedDatabase, sha256: string): Promise<boolean> {
  return (
    (await db.selectFrom("blob_deletions").select("sha256").where("sha256", "=", sha256).execute()).length > 0
  );
}
