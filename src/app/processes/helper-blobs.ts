/**
 * Files in a helper process. It reads them from the disk itself. Uploads belong to the main process, so that any
 * process can continue one.
 */
import { nodeFiles } from "#engines/blobs/local/file-port.ts";
import { readBlob } from "#engines/blobs/local/read-blob.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Channel } from "./channel.ts";
import type { HelperParts, MainParts } from "./protocol.ts";

/** The blob store's port, and what the main process calls to fetch the bytes of uploads. */
export function helperBlobs(
  main: Channel<MainParts>,
  log: Log,
): { readonly blobs: BlobStore } & Pick<HelperParts, "uploads"> {
  const node = main.remote("node");
  const sources = new Map<number, () => Promise<Uint8Array | null>>();
  let lastSource = 0;

  const blobs: BlobStore = main.remote("blobs", {
    async open(sha256, range) {
      const file = await nodeFiles.open(await blobs.localPath(sha256), "read");
      return readBlob({
        file,
        sha256,
        range,
        onDamage: (bytes) =>
          void node
            .checkBlob({ sha256, bytes })
            .catch((err: unknown) => log("error", "couldn't repair a damaged file", { sha256, err })),
      });
    },
    async appendToUpload(id, offset, source) {
      const number = ++lastSource;
      let chunks = null as AsyncIterator<Uint8Array> | null;
      let brokenBy: unknown;
      sources.set(number, async () => {
        // Not earlier: a refused request must stay open for its answer.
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
