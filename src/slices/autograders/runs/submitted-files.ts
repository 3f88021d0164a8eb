/** Reads what was uploaded. Everything throws `UnusableFiles` with what to do. */

import { buffer } from "node:stream/consumers";
import type { BlobStore } from "#engines/blobs/port.ts";
import {
  type NamedFile,
  packFiles,
  UnusableFiles,
  unzip,
  withoutTopFolder,
} from "#engines/sandbox/pack-files.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { translatable } from "#shared/languages.ts";

/** The size limit of a submission or an autograder, packed or unpacked. */
export const filesBytesMax = 100_000_000;

export type Stored = Pick<FileReference, "fileName" | "bytes" | "sha256">;
export type Blobs = { readonly blobs: Pick<BlobStore, "open"> };

async function contentOf({ blobs }: Blobs, { bytes, sha256 }: Stored, room: number): Promise<Buffer> {
  if (bytes > room)
    throw new UnusableFiles(translatable("The files are too large to test. The limit is 100 MB."));
  return buffer(await blobs.open(sha256));
}

/**
 * A submission's files and folders, with ZIP archives unpacked. What isn't the student's own work is added to `leftOut` instead.
 * Their permissions are dropped, because the program may run as another user.
 */
export async function readFiles(
  services: Blobs,
  stored: readonly Stored[],
  leftOut = new Set<string>(),
): Promise<NamedFile[]> {
  const files: NamedFile[] = [];
  for (const file of stored) {
    const room = files.reduce((left, { content }) => left - content.length, filesBytesMax);
    const content = await contentOf(services, file, room);
    const options = { filesBefore: files.length, onLeftOut: (path: string) => leftOut.add(path) };
    const own = /\.zip$/i.test(file.fileName)
      ? await unzip(content, room, options)
      : [{ path: file.fileName, content }];
    files.push(...own.map(({ path, content }) => ({ path, content })));
  }
  return files;
}

/** What to tell people of `leftOut`: the first folders. No one misses a cache, or what their computer has added by itself. */
export const shownLeftOut = (leftOut: ReadonlySet<string>) =>
  [...leftOut]
    .filter((path) => path.endsWith("/") && !path.endsWith("__/") && !path.endsWith("__MACOSX/"))
    .slice(0, 10);

/** A script that is called by its name would otherwise fail for every student. */
function withScriptsRunnable(file: NamedFile): NamedFile {
  const { mode, content } = file;
  if (mode === undefined || content.subarray(0, 2).toString() !== "#!") return file;
  return { ...file, mode: mode | ((mode & 0o444) >> 2) };
}

/** An autograder as the runner takes it. Zipping its folder instead of its files is a common slip, and fine. */
export async function packAutograder(services: Blobs, file: Stored): Promise<Buffer> {
  const files = withoutTopFolder(await unzip(await contentOf(services, file, filesBytesMax), filesBytesMax));
  if (!["setup.sh", "run_autograder"].every((name) => files.some(({ path }) => path === name)))
    throw new UnusableFiles(
      translatable("The ZIP file must have setup.sh and run_autograder at its top level."),
    );
  return packFiles(files.map(withScriptsRunnable));
}
