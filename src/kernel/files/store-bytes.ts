/** Files that Lyceum makes itself. */
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { FinishedUpload } from "#engines/blobs/port.ts";
import type { Services } from "../declare/services.ts";

/** Stores the bytes on a majority of the nodes. The file is kept for a day, and for good once a row holds it. */
export async function storeBytes(
  services: Pick<Services, "blobs" | "replicateFile">,
  owner: string,
  bytes: Uint8Array,
): Promise<FinishedUpload> {
  const append = await storeInChunks(services, owner, bytes.length);
  return present(await append(bytes), "the upload has all of its bytes");
}

/** Like `storeBytes`, for large files. Returns a function that takes the next bytes, and returns the file after the last. */
export async function storeInChunks(
  { blobs, replicateFile }: Pick<Services, "blobs" | "replicateFile">,
  owner: string,
  bytesExpected: number,
): Promise<(bytes: Uint8Array) => Promise<FinishedUpload | null>> {
  const upload = await blobs.beginUpload({ owner, fileName: "file", bytesExpected });
  let offset = 0;
  return async (bytes) => {
    const { finished } =
      bytes.length === 0 ? upload : await blobs.appendToUpload(upload.id, offset, Readable.from([bytes]));
    offset += bytes.length;
    if (finished === null) return null;
    await blobs.abandonUpload(upload.id);
    await replicateFile?.(finished);
    return finished;
  };
}
