/**
 * Copies of a whole index, so that a new node doesn't have to read every file and embed every text again. A copy has its
 * position in the event log, so the new node continues from there, and deletes what was deleted in the meantime.
 */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { type FileHandle, mkdir, open, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { indexFileName, removeIndexFile } from "./index-file.ts";

/** Makes SQLite's backup copy all pages in one step. A backup in several steps would start over whenever the index changes. */
const allPages = 2 ** 31 - 1;

const scratchIn = (folder: string) => join(folder, "copies");

export function hasIndexFile(folder: string): boolean {
  return existsSync(join(folder, indexFileName));
}

/** Deletes what a crash has left of a copy. It could contain the texts of someone who is erased later. */
export function removeUnfinishedCopies(folder: string): Promise<void> {
  return rm(scratchIn(folder), { recursive: true, force: true });
}

/** A consistent copy, made while the index is in use. The file has no name, so it's gone once it's closed. */
export async function openSnapshot(folder: string): Promise<FileHandle> {
  await using unlessReturned = new AsyncDisposableStack();
  const snapshot = await withScratchFile(folder, async (file) => {
    using source = new DatabaseSync(join(folder, indexFileName), { readOnly: true, timeout: 1_000 });
    await backup(source, file, { rate: allPages });
    return unlessReturned.use(await open(file));
  });
  unlessReturned.move();
  return snapshot;
}

/** Makes the bytes of a snapshot this folder's index, once all have arrived. The index must not be in use yet. */
export function installSnapshot(folder: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  return withScratchFile(folder, async (file) => {
    await writeFile(file, chunks, { flush: true });
    removeIndexFile(join(folder, indexFileName));
    await rename(file, join(folder, indexFileName));
  });
}

async function withScratchFile<Result>(
  folder: string,
  use: (file: string) => Promise<Result>,
): Promise<Result> {
  await mkdir(scratchIn(folder), { recursive: true });
  const file = join(scratchIn(folder), randomUUID());
  try {
    return await use(file);
  } finally {
    removeIndexFile(file);
  }
}
