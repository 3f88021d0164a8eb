/** Files that Lyceum makes itself. */
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { FinishedUpload } from "#engines/blobs/port.ts";
import type { Services } from "../declare/services.ts";

/** Stores the bytes on a majority of the nodes. The file is kept for a day, and for good once a row holds it. */
export async function storeBytes(
  { blobs, replicateFile }: Pick<Services, "blobs" | "replicateFile">,
  owner: string,
  bytes: Uint8Array,
): Promise<FinishedUpload> {
  const upload = await blobs.beginUpload({ owner, fileName: "file", bytesExpected: bytes.length });
  const { finished } =
    bytes.length === 0 ? upload : await blobs.appendToUpload(upload.id, 0, Readable.from([bytes]));
  await blobs.abandonUpload(upload.id);
  const stored = present(finished, "the upload has all of its bytes");
  await replicateFile?.(stored);
  return stored;
}
