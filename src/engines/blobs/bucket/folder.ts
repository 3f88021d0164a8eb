/** A folder as a bucket, for nodes that share a disk or a network file system. Blobs are where a single node has them. */
import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { nodeFiles as files, isCode } from "../local/file-port.ts";
import { readRange } from "../local/read-blob.ts";
import { StorageUnavailable } from "../port.ts";
import { type Bucket, fullMessage, type StoredObject } from "./port.ts";
import { checkedBytes } from "./verified.ts";

export function folderBucket(root: string): Bucket {
  const pathOf = (key: string) => join(root, key);

  async function using<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (cause) {
      if (isCode(cause, "ENOSPC", "EDQUOT"))
        throw new StorageUnavailable(`The disk with ${root} is full.`, { message: fullMessage, cause });
      if (!(cause instanceof Error && "syscall" in cause)) throw cause;
      throw new StorageUnavailable(`The folder ${root} can't be used (${cause.message}).`, { cause });
    }
  }

  async function stat(key: string): Promise<StoredObject | null> {
    const facts = await using(() => files.stat(pathOf(key)));
    return facts === null ? null : { key, bytes: facts.bytes, storedAt: facts.changedAt };
  }

  async function* list(folder: string): AsyncGenerator<StoredObject> {
    const entries = await using(() => unlessMissing(readdir(pathOf(folder), { withFileTypes: true })));
    for (const entry of entries ?? []) {
      const object = entry.isFile() ? await stat(folder + entry.name) : null;
      if (object !== null) yield object;
      else if (entry.isDirectory()) yield* list(`${folder}${entry.name}/`);
    }
  }

  return {
    location: root,
    linkOrigin: null,
    prefixOf: () => "",
    isFolder: true,
    stat,
    list,
    create: () => using(() => files.makeFolder(root)),
    put: (key, content) =>
      using(async () => {
        const path = pathOf(key);
        const draft = `${path}.${randomUUID()}.part`;
        await files.makeFolder(dirname(path));
        try {
          await pipeline(await checkedBytes(content), createWriteStream(draft, { flush: true }));
          await files.rename(draft, path);
        } finally {
          await files.unlink(draft);
        }
        await files.syncFolder(dirname(path));
      }),
    get: (key, range) =>
      using(async () => {
        const file = await unlessMissing(files.open(pathOf(key), "read"));
        if (file === null) return null;
        const { bytes } = await file.stat();
        const to = Math.min(bytes, (range?.end ?? Infinity) + 1);
        const from = Math.min(to, range?.start ?? 0);
        // The caller checks the hash, so it isn't checked here.
        return readRange({ file, sha256: key, from, to, verify: false, onDamage: () => {} });
      }),
    remove: (key) => using(() => files.unlink(pathOf(key))),
    close() {},
  };
}

function unlessMissing<T>(work: Promise<T>): Promise<T | null> {
  return work.catch((error: unknown) => {
    if (isCode(error, "ENOENT")) return null;
    throw error;
  });
}
