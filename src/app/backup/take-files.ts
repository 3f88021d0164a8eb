/** Copies files from another node's folder and checks their contents. For files that are newer than the backup. */
import { join } from "node:path";
import { encryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import type { BlobEncryption } from "#engines/blobs/encryption.ts";
import type { LocalBlobs } from "#engines/blobs/local/open.ts";
import { blobKey } from "#kernel/files/shared/school-folder.ts";

export interface TakenFiles {
  readonly taken: number;
  /** The names of files that weren't found. */
  readonly missing: readonly string[];
}

/** Copies the files in `wanted` that `blobs` doesn't have from the data folder `from`, or from its folder of files. */
export async function takeFilesFrom(
  blobs: LocalBlobs,
  wanted: readonly { readonly sha256: string }[],
  { from, encryption }: { readonly from: string | null; readonly encryption: BlobEncryption },
): Promise<TakenFiles> {
  const folders = from === null ? [] : [from, join(from, "blobs")];
  const sources = folders.map((folder) => encryptedBucket(folderBucket(folder), encryption));

  async function take(sha256: string): Promise<boolean> {
    for (const source of sources) {
      const found = await source.stat(blobKey(sha256));
      const body = found && (await source.get(blobKey(sha256)));
      if (found === null || body === null) continue;
      await blobs.take({ sha256, bytes: found.bytes }, body);
      return true;
    }
    return false;
  }

  let taken = 0;
  const missing: string[] = [];
  for (const { sha256 } of wanted) {
    if ((await blobs.stat(sha256)) !== null) continue;
    if (await take(sha256)) taken += 1;
    else missing.push(sha256);
  }
  return { taken, missing };
}
