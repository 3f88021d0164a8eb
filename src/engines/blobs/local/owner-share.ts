/** Keeps one person from filling the disk with uploads that are unfinished, or that nothing uses. */
import { BlobError, type Sha256 } from "../port.ts";
import type { UploadRecord } from "./upload-record.ts";

/** Which of these blobs are in use. */
export type UsedBlobs = (blobs: readonly Sha256[]) => Promise<ReadonlySet<Sha256>>;

export interface CountedUpload {
  readonly record: UploadRecord;
  /** For an upload of unknown size: how much had arrived when it was last counted. */
  readonly bytesCounted: number;
}

/** An upload of unknown size is counted again after this many bytes. */
export const countEveryBytes = 1024 ** 2;

/** Even an empty upload takes space on the disk and in memory. */
const uploadBytesMin = 64 * 1024;

/**
 * Refuses if one owner's unused uploads need more than `bytesMax`, or more than they leave free for everyone else.
 * Unfinished uploads count with their announced size, so that people hear it before they send anything.
 */
export async function demandFairShare(
  uploads: readonly CountedUpload[],
  {
    bytesMax,
    freeBytes,
    usedBlobs,
  }: { readonly bytesMax: number; readonly freeBytes: number; readonly usedBlobs: UsedBlobs },
): Promise<void> {
  // Few people come near the limit, so there is rarely a need to ask what is used.
  if (sum(uploads, bytesNeeded) <= Math.min(bytesMax, freeBytes / 2)) return;
  const used = await usedBlobs(uploads.flatMap(({ record }) => record.finished?.sha256 ?? []));
  const unused = uploads.filter(
    ({ record }) => record.finished === null || !used.has(record.finished.sha256),
  );
  const share = Math.min(bytesMax, (freeBytes + sum(unused, bytesStored)) / 2);
  if (sum(unused, bytesNeeded) <= share) return;
  const limit = `${Math.max(0, Math.floor(share / 1024 ** 2))} MiB`;
  throw new BlobError(
    "too_large",
    unused.length === 1
      ? `You can upload at most ${limit} right now. Choose a smaller file, or ask an admin for more disk space.`
      : `This file would take you over your limit of ${limit} for unfinished and unused uploads. Cancel unfinished uploads in your account, or try again tomorrow.`,
  );
}

function bytesStored({ record, bytesCounted }: CountedUpload): number {
  return Math.max(record.bytesDurable, bytesCounted);
}

function bytesNeeded(upload: CountedUpload): number {
  return Math.max(upload.record.bytesExpected ?? bytesStored(upload), uploadBytesMin);
}

function sum(uploads: readonly CountedUpload[], bytesOf: (upload: CountedUpload) => number): number {
  return uploads.reduce((total, upload) => total + bytesOf(upload), 0);
}
