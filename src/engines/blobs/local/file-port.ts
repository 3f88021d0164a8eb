/**
 * What the blob store needs from a file system. Tests can make every call fail, write only a part, or lose what was not
 * synced. Each call that changes something is one step, with a possible crash before and after it.
 */
import type { Stats } from "node:fs";
import { type FileHandle, mkdir, open, readdir, rename, stat, statfs, unlink } from "node:fs/promises";
import { dirname } from "node:path";
import { Unavailable } from "#engines/errors.ts";

export interface PortFile {
  /** Writes all `chunks` in order, starting at `position`. */
  write(chunks: readonly Uint8Array[], position: number): Promise<void>;
  /** Reads into `buffer`. Returns the number of bytes, 0 at the end. */
  read(buffer: Uint8Array, position: number): Promise<number>;
  truncate(bytes: number): Promise<void>;
  /** Resolves when everything written would survive a power failure. */
  sync(): Promise<void>;
  /** Sets the file's modification time. */
  setChangedAt(at: number): Promise<void>;
  stat(): Promise<FileFacts>;
  close(): Promise<void>;
}

export interface FileFacts {
  readonly bytes: number;
  readonly changedAt: number;
}

export interface FilePort {
  /** `create` creates the file if it is missing. `update` and `read` require it. */
  open(path: string, mode: "create" | "update" | "read"): Promise<PortFile>;
  /** Replaces or creates the target in one step. */
  rename(from: string, to: string): Promise<void>;
  /** Deletes a file. A missing file is not an error. */
  unlink(path: string): Promise<void>;
  /** Creates a folder and its parents, durably. */
  makeFolder(path: string): Promise<void>;
  /** The names in a folder. Empty if the folder is missing. */
  list(path: string): Promise<string[]>;
  /** Null if there is no such file. */
  stat(path: string): Promise<FileFacts | null>;
  /** Resolves when created, renamed and deleted names in the folder would survive a power failure. */
  syncFolder(path: string): Promise<void>;
  /** Free space in bytes on the disk of `path`. */
  freeBytes(path: string): Promise<number>;
}

export const nodeFiles: FilePort = {
  async open(path, mode) {
    // Not "a+": appending ignores positions. Not "w+": it would empty the file.
    if (mode !== "create") return new NodeFile(await open(path, mode === "read" ? "r" : "r+"));
    try {
      return new NodeFile(await open(path, "wx+"));
    } catch (error) {
      if (!isCode(error, "EEXIST")) throw error;
      return new NodeFile(await open(path, "r+"));
    }
  },
  rename,
  async unlink(path) {
    await unlink(path).catch(unlessMissing);
  },
  async makeFolder(path) {
    const first = await mkdir(path, { recursive: true });
    if (first === undefined) return;
    // A new folder is durable only after each parent, down from the first new one, has been synced.
    const top = dirname(first);
    for (let folder = path; folder !== top; folder = dirname(folder))
      await nodeFiles.syncFolder(dirname(folder));
  },
  async list(path) {
    return (await readdir(path).catch(unlessMissing)) ?? [];
  },
  async stat(path) {
    const stats = await stat(path).catch(unlessMissing);
    return stats === undefined ? null : factsOf(stats);
  },
  async syncFolder(path) {
    // Windows can't open folders as files. NTFS journals names anyway.
    if (process.platform === "win32") return;
    const folder = await open(path, "r");
    try {
      await folder.sync();
    } finally {
      await folder.close();
    }
  },
  async freeBytes(path) {
    const { bavail, bsize } = await statfs(path);
    return bavail * bsize;
  },
};

/**
 * Node ends the process when it collects a file handle that is still open. Streams of files go to many callers and libraries, and
 * one that drops a stream without destroying it must not stop the school.
 */
const forgottenFiles = new FinalizationRegistry<FileHandle>((handle) => {
  // No one is left to tell if this fails.
  handle.close().catch(() => {});
});

class NodeFile implements PortFile {
  readonly #handle: FileHandle;

  constructor(handle: FileHandle) {
    this.#handle = handle;
    forgottenFiles.register(this, handle, this);
  }

  async write(chunks: readonly Uint8Array[], position: number): Promise<void> {
    const bytesMax = chunks.reduce((sum, chunk) => sum + chunk.byteLength, 0);
    let { bytesWritten } = await this.#handle.writev([...chunks], position);
    if (bytesWritten === bytesMax) return;
    // A write may be incomplete, for example just before the disk is full. The next one then throws the reason.
    const all = Buffer.concat(chunks);
    while (bytesWritten < bytesMax)
      bytesWritten += (await this.#handle.write(all, bytesWritten, null, position + bytesWritten))
        .bytesWritten;
  }

  async read(buffer: Uint8Array, position: number): Promise<number> {
    return (await this.#handle.read(buffer, 0, buffer.byteLength, position)).bytesRead;
  }

  truncate(bytes: number): Promise<void> {
    return this.#handle.truncate(bytes);
  }

  sync(): Promise<void> {
    return this.#handle.datasync();
  }

  setChangedAt(at: number): Promise<void> {
    return this.#handle.utimes(at / 1_000, at / 1_000);
  }

  async stat(): Promise<FileFacts> {
    return factsOf(await this.#handle.stat());
  }

  close(): Promise<void> {
    forgottenFiles.unregister(this);
    return this.#handle.close();
  }
}

/** Whether `error` is an operating system error with one of these codes. */
export function isCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && "code" in error && codes.includes(String(error.code));
}

/** A full disk is temporary and has its own error. Other errors stay as they are. */
export function sayWhenFull(error: unknown): unknown {
  if (!isCode(error, "ENOSPC", "EDQUOT")) return error;
  return new Unavailable(
    "The server's disk is full. The part that has arrived is kept. Continue the upload once there is space again.",
    { retryAfterMs: 30_000, cause: error },
  );
}

function factsOf(stats: Stats): FileFacts {
  return { bytes: stats.size, changedAt: Math.round(stats.mtimeMs) };
}

function unlessMissing(error: unknown): undefined {
  if (!isCode(error, "ENOENT")) throw error;
}
