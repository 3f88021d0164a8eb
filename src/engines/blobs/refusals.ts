/** What every blob store tells people, in the same words. */
import { Unavailable } from "#engines/errors.ts";
import { BlobError } from "./port.ts";

/** Refuses more `bytes` than were announced, or than any file may have. */
export function demandSize(
  { fileBytesMax }: { readonly fileBytesMax: number },
  bytes: number,
  bytesExpected: number | null,
): void {
  if (bytes > fileBytesMax)
    throw new BlobError("too_large", `This file is too large. The limit is ${fileBytesMax} bytes.`);
  if (bytesExpected !== null && bytes > bytesExpected)
    throw new BlobError("too_large", `More than the announced ${bytesExpected} bytes were sent.`);
}

export const noSuchUpload = () =>
  new BlobError("not_found", "This upload was canceled or has expired. Start a new one.");

export const alreadyFinished = () => new BlobError("finished", "This upload is already finished.");

export const uploadBusy = () =>
  new BlobError("busy", "Another connection is using this upload. Try again when it has ended.");

export const wrongOffset = (bytesReceived: number) =>
  new BlobError("offset_mismatch", `${bytesReceived} bytes have arrived, so continue from there.`);

export const incomplete = (bytesReceived: number, bytesExpected: number) =>
  new BlobError("offset_mismatch", `Only ${bytesReceived} of ${bytesExpected} bytes have arrived.`);

export const tooManyUploads = (count: number) =>
  new BlobError(
    "too_many",
    `You're uploading ${count} files at the same time, which is the maximum. Wait until one is done.`,
  );

export const continuedElsewhere = () => new Unavailable("Another connection is continuing this upload.");

export const closing = () =>
  new Unavailable("The server is shutting down. Continue the upload when it's back.");

export const blobNotFound = () => new BlobError("not_found", "This file doesn't exist.");

export const blobDamaged = () =>
  new BlobError(
    "damaged",
    "This file is damaged on the server's disk. Ask an admin to restore it from a backup.",
  );
