/** The blob store of nodes that share their storage. */

import { cacheBytesMax, openFileCache } from "#engines/blobs/bucket/cache.ts";
import { encryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import { type BlobEncryption, noEncryption } from "#engines/blobs/encryption.ts";
import { type BlobLimits, defaultBlobLimits } from "#engines/blobs/local/options.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Store } from "#engines/store/port.ts";
import type { Log } from "../../declare/log.ts";
import { usedBlobsOf } from "../collector.ts";
import { sharedBlobs } from "./blobs.ts";
import { type FolderDependencies, type SchoolFolder, schoolFolder } from "./school-folder.ts";
import { sharedRows } from "./tables.ts";
import { sharedUploads } from "./uploads.ts";

export interface SharedBlobStore extends BlobStore {
  readonly folder: SchoolFolder;
}

export interface SharedBlobOptions extends FolderDependencies {
  readonly store: Store;
  readonly cacheFolder: string;
  readonly log: Log;
  /** Without it, files are stored as they are. */
  readonly encryption?: BlobEncryption;
  readonly limits?: Partial<BlobLimits>;
}

/** Touches neither the database nor the bucket until it's used. Closing it also closes the bucket. */
export async function openSharedBlobStore(options: SharedBlobOptions): Promise<SharedBlobStore> {
  const { store, clock, random, log } = options;
  const bucket = encryptedBucket(options.bucket, options.encryption ?? noEncryption);
  const cache = await openFileCache({ parent: options.cacheFolder, bytesMax: cacheBytesMax, clock });
  const folder = schoolFolder(options);
  const dependencies = { rows: sharedRows(store), bucket, folder, cache, clock, log };
  const uploads = sharedUploads({
    ...dependencies,
    random,
    limits: { ...defaultBlobLimits, ...options.limits },
    usedBlobs: (names) => usedBlobsOf(store, names),
  });
  return {
    ...sharedBlobs(dependencies),
    ...uploads,
    folder,
    async close() {
      await uploads.close();
      bucket.close();
      await cache.close();
    },
  };
}
