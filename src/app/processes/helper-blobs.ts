/**
 * Files in a helper process. It reads them from the disk itself, or gets them from the main process if the storage is shared. Uploads belong to the main process, so that any
 * process can continue one.
 */
import { nodeFiles } from "#engines/blobs/local/file-port.ts";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { type ReadBlobOptions, readBlob } from "#engines/blobs/local/read-blob.ts";
import { readStoredBlob } from "#engines/blobs/local/stored-blob.ts";
import type { BlobStore, SharedStorage } from "#engines/blobs/port.ts";
import { blobNotFound } from "#engines/blobs/refusals.ts";
import type { Keys } from "#engines/encryption/keys.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Channel } from "./channel.ts";
import type { HelperServices, MainServices } from "./protocol.ts";

const chunkBytes = 4 * 1024 ** 2;

/** The blob store's port, and what the main process calls to fetch the bytes of uploads. */
export function helperBlobs(
  main: Channel<MainServices>,
  {
    shared,
    folder,
    keys,
  }: { readonly shared: SharedStorage | undefined; readonly folder: string; readonly keys: Keys },
  log: Log,
): { readonly blobs: BlobStore } & Pick<HelperServices, "uploads"> {
  const node = main.remote("node");
  const sources = new Map<number, () => Promise<Uint8Array | null>>();
  let lastSource = 0;

  /** Fetches a few megabytes at a time, because each chunk may cost a request to the storage. */
  async function fileOfMain(
    ...[sha256, range, options]: Parameters<BlobStore["open"]>
  ): Promise<ReadBlobOptions["file"]> {
    const found = await blobs.stat(sha256);
    if (found === null) throw blobNotFound();
    let chunk: { start: number; bytes: Uint8Array } = { start: 0, bytes: new Uint8Array() };
    return {
      stat: async () => ({ bytes: found.bytes, changedAt: 0 }),
      async read(buffer, start) {
        if (start >= chunk.start + chunk.bytes.length) {
          const end = Math.min(start + chunkBytes - 1, range?.end ?? found.bytes - 1);
          chunk = { start, bytes: await node.readBlob(sha256, { start, end }, options) };
        }
        const bytes = chunk.bytes.subarray(start - chunk.start).subarray(0, buffer.length);
        buffer.set(bytes);
        return bytes.length;
      },
      close: async () => {},
    };
  }

  const blobs: BlobStore = main.remote("blobs", {
    shared,
    async open(sha256, range, options) {
      const onDamage = (bytes: number) =>
        void node
          .checkBlob({ sha256, bytes })
          .catch((err: unknown) => log("error", "couldn't repair a damaged file", { sha256, err }));
      if (shared !== undefined)
        return readBlob({ file: await fileOfMain(sha256, range, options), sha256, range, onDamage });
      // This also fetches it from another node if needed.
      if ((await blobs.stat(sha256)) === null) throw blobNotFound();
      const file = await nodeFiles.open(blobPathsIn(folder).blob(sha256), "read");
      return readStoredBlob({ file, sha256, range, onDamage }, keys);
    },
    async appendToUpload(id, offset, source) {
      const number = ++lastSource;
      let chunks = null as AsyncIterator<Uint8Array> | null;
      let brokenBy: unknown;
      sources.set(number, async () => {
        // Only start reading the body when a chunk is asked for, because a refused request must stay open to receive its response.
        chunks ??= source[Symbol.asyncIterator]();
        try {
          const next = await chunks.next();
          return next.done === true ? null : next.value;
        } catch (error) {
          brokenBy = error;
          throw error;
        }
      });
      try {
        return await node.append(id, offset, number);
      } catch (error) {
        void chunks?.return?.().catch(() => {});
        throw brokenBy ?? error;
      } finally {
        sources.delete(number);
      }
    },
  });
  return { blobs, uploads: { nextChunk: async (source) => (await sources.get(source)?.()) ?? null } };
}
