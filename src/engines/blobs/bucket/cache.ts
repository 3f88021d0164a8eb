/**
 * A node's copies of recently used files, and space for those that are arriving. Nothing in it is needed: each
 * start begins with an empty one.
 */
import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Clock } from "#base/clock.ts";
import { hourMs } from "#base/time-units.ts";
import { NoDiskSpace } from "#engines/errors.ts";
import { isCode } from "../local/file-port.ts";
import type { BlobStat, Sha256 } from "../port.ts";

export const cacheBytesMax = 1024 ** 3;
/** A file that was just handed out stays this long even if the cache is too large, so that its user can open it. */
export const inUseMs = 60_000;
/** Unused copies are deleted after this time, so none outlives a file that was erased. */
const idleMsMax = hourMs;
const abandonedMs = 15 * inUseMs;
/** Even an empty file takes this much space. */
const blockBytes = 4_096;

export interface CachedFile {
  readonly path: string;
  readonly bytes: number;
}

export interface FileCache {
  readonly folder: string;
  /** The copy, or null. Counts as a use. */
  find(sha256: Sha256): CachedFile | null;
  /** The copy. If there is none, `open` is called once, however many callers wait for it. */
  load(sha256: Sha256, open: () => Promise<AsyncIterable<Uint8Array>>): Promise<CachedFile>;
  /** Lends a path for a temporary file, which is deleted afterwards unless `keep` got it. */
  withScratch<T>(use: (path: string) => Promise<T>): Promise<T>;
  /** Moves a temporary file into the cache. */
  keep(blob: BlobStat, scratch: string): Promise<CachedFile>;
  drop(sha256: Sha256): Promise<void>;
  close(): Promise<void>;
}

/** Each process has its own folder in `parent`, because a command may run next to a node. */
export async function openFileCache(options: {
  readonly parent: string;
  readonly bytesMax: number;
  readonly clock: Clock;
}): Promise<FileCache> {
  const { parent, bytesMax, clock } = options;
  await mkdir(parent, { recursive: true, mode: 0o700 });
  const folder = await mkdtemp(join(parent, "files-"));
  await removeAbandoned(folder);
  /** The least recently used first. */
  const entries = new Map<Sha256, CachedFile & { readonly usedAt: number }>();
  const loading = new Map<Sha256, Promise<CachedFile>>();
  const sizeOnDisk = ({ bytes }: CachedFile) => Math.max(bytes, blockBytes);
  let totalBytes = 0;
  let stopTrimming = () => {};

  function find(sha256: Sha256): CachedFile | null {
    const entry = entries.get(sha256);
    if (entry === undefined) return null;
    entries.delete(sha256);
    entries.set(sha256, { ...entry, usedAt: clock.monotonic() });
    return entry;
  }

  async function drop(sha256: Sha256): Promise<void> {
    const entry = entries.get(sha256);
    if (entry === undefined) return;
    entries.delete(sha256);
    totalBytes -= sizeOnDisk(entry);
    await rm(entry.path, { force: true });
  }

  async function trim(): Promise<void> {
    for (const [sha256, { usedAt }] of entries) {
      if (clock.monotonic() - usedAt < (totalBytes > bytesMax ? inUseMs : idleMsMax)) return;
      await drop(sha256);
    }
  }

  async function keep({ sha256, bytes }: BlobStat, scratch: string): Promise<CachedFile> {
    // A new name each time, so that deleting an older copy can't hit this one.
    const file = { path: `${scratch}.${sha256}`, bytes };
    await rename(scratch, file.path);
    const known = find(sha256);
    if (known !== null) {
      await rm(file.path);
      return known;
    }
    entries.set(sha256, { ...file, usedAt: clock.monotonic() });
    totalBytes += sizeOnDisk(file);
    await trim();
    return file;
  }

  async function withScratch<T>(use: (path: string) => Promise<T>): Promise<T> {
    const path = join(folder, randomUUID());
    try {
      return await use(path);
    } catch (error) {
      throw isCode(error, "ENOSPC", "EDQUOT") ? new NoDiskSpace() : error;
    } finally {
      await rm(path, { force: true });
    }
  }

  function trimRegularly(): void {
    stopTrimming = clock.after(inUseMs, () => {
      trimRegularly();
      // What can't be deleted now goes later, with the whole folder.
      Promise.all([trim(), removeAbandoned(folder)]).catch(() => {});
    });
  }
  trimRegularly();

  return {
    folder,
    find,
    keep,
    drop,
    withScratch,
    async load(sha256, open) {
      const known = find(sha256) ?? loading.get(sha256);
      if (known !== undefined) return known;
      const download = withScratch(async (path) => {
        await pipeline(await open(), createWriteStream(path));
        return keep({ sha256, bytes: (await stat(path)).size }, path);
      }).finally(() => loading.delete(sha256));
      loading.set(sha256, download);
      return download;
    },
    async close() {
      stopTrimming();
      await Promise.allSettled(loading.values());
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Shows that `own` is in use, and deletes the folders next to it whose process has died. */
async function removeAbandoned(own: string): Promise<void> {
  const now = new Date();
  await utimes(own, now, now);
  for (const name of await readdir(dirname(own))) {
    const folder = join(dirname(own), name);
    const touchedAt = (await stat(folder).catch(() => null))?.mtimeMs ?? Number(now);
    if (Number(now) - touchedAt > abandonedMs) await rm(folder, { recursive: true, force: true });
  }
}
