/** Files that Lyceum makes itself. */
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { BlobStore, FinishedUpload } from "#engines/blobs/port.ts";

/** Stores the bytes as a blob. It's kept for a day, and for good once a row holds it. */
export async function storeBytes(
  blobs: BlobStore,
  owner: string,
  bytes: Uint8Array,
): Promise<FinishedUpload> {
  const upload = await blobs.beginUpload({ owner, fileName: "file", bytesExpected: bytes.length });
  const { finished } =
    bytes.length === 0 ? upload : await blobs.appendToUpload(upload.id, 0, Readable.from([bytes]));
  await blobs.abandonUpload(upload.id);
  return present(finished, "the upload has all of its bytes");
}
