/** The model folder: GGUF files that an admin has put on the machine, for example because it has no internet. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { LRUCache } from "lru-cache";
import { type Machine, type ModelFile, ModelFileError, type ModelSource } from "./port.ts";

const filesMax = 50;
const chunkBytes = 1024 * 1024;

/** Caches the files' checksums, because hashing a large file takes a while, and the command that waits for it may be retried. */
const checksums = new LRUCache<string, string, string>({
  max: filesMax,
  async fetchMethod(_key, _stale, { context: path }) {
    const hash = createHash("sha256");
    for await (const chunk of readFromFile(path, 0)) hash.update(chunk);
    return hash.digest("hex");
  },
});

/** The file in the folder, or null. */
export async function findInFolder(folder: string | null, fileName: string) {
  if (folder === null) return null;
  const path = join(folder, basename(fileName));
  const found = await stat(path).catch(() => null);
  return found?.isFile() ? { path, bytes: found.size, changedAt: found.mtimeMs } : null;
}

/** Empty if there is no folder. */
export async function listFolder(folder: string | null): Promise<Machine["folderFiles"]> {
  const names = folder === null ? [] : await readdir(folder).catch(() => []);
  const files = [];
  for (const fileName of names.filter((name) => name.endsWith(".gguf")).slice(0, filesMax)) {
    const found = await findInFolder(folder, fileName);
    if (found !== null) files.push({ fileName, bytes: found.bytes });
  }
  return files;
}

/** Null if the folder doesn't have the file. No one else names its checksum, so it's calculated. */
export async function resolveInFolder(folder: string | null, source: ModelSource): Promise<ModelFile | null> {
  const found = await findInFolder(folder, source.fileName);
  if (found === null) return null;
  const sha256 = await checksums.forceFetch(JSON.stringify(found), { context: found.path });
  return {
    repository: source.repository,
    fileName: source.fileName,
    revision: "main",
    sha256,
    bytes: found.bytes,
  };
}

/** The bytes from `offset` on. Throws `ModelFileError`. */
export async function* readFromFile(path: string, offset: number): AsyncGenerator<Uint8Array, void> {
  try {
    yield* createReadStream(path, { start: offset, highWaterMark: chunkBytes });
  } catch {
    throw new ModelFileError(`Lyceum can't read ${path}. Check the file's permissions.`);
  }
}
