/** The paths of uploads and blobs. Blobs have two levels of folders, so that none of them gets too long. */
import { dirname, join } from "node:path";
import type { FilePort } from "./file-port.ts";

export interface BlobPaths {
  readonly uploads: string;
  readonly blobs: string;
  record(id: string): string;
  part(id: string): string;
  blob(sha256: string): string;
}

export function blobPathsIn(folder: string): BlobPaths {
  const uploads = join(folder, "uploads");
  const blobs = join(folder, "blobs");
  return {
    uploads,
    blobs,
    record: (id) => join(uploads, `${id}.json`),
    part: (id) => join(uploads, `${id}.part`),
    blob: (sha256) => join(blobs, sha256.slice(0, 2), sha256.slice(2, 4), sha256),
  };
}

/** Renames the bytes of a finished upload to their final place. */
export async function placeBlob(
  files: FilePort,
  paths: BlobPaths,
  id: string,
  sha256: string,
): Promise<void> {
  const path = paths.blob(sha256);
  await files.makeFolder(dirname(path));
  await files.rename(paths.part(id), path);
  await files.syncFolder(dirname(path));
}
