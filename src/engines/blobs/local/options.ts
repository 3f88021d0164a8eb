/** Options and reports of the local blob store. */

import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import type { BlobEncryption } from "../encryption.ts";
import { uploadLifetimeMs } from "../port.ts";
import type { FilePort } from "./file-port.ts";
import type { UsedBlobs } from "./owner-share.ts";

/** What admins should know. */
export type BlobReport =
  /** The blob's bytes no longer match its name. */
  | { readonly kind: "damaged"; readonly sha256: string }
  /** An upload could not be repaired after a crash and was deleted. */
  | { readonly kind: "upload_lost"; readonly uploadId: string; readonly reason: string }
  /**
   * After a crash: uploads that can continue, finished ones that were put in place, and leftover files that were
   * deleted.
   */
  | {
      readonly kind: "recovered";
      readonly resumable: number;
      readonly placed: number;
      readonly swept: number;
    };

export interface LocalBlobStoreOptions {
  readonly folder: string;
  readonly limits?: Partial<BlobLimits>;
  readonly clock: Clock;
  readonly random: Random;
  /** Called for damage, and for repairs after a crash. Written to the log. */
  readonly report?: (report: BlobReport) => void;
  /** Needed to limit each owner's unused uploads. Without it, they have no limit. */
  readonly usedBlobs?: UsedBlobs;
  /** Without it, files are stored as they are. `cacheFolder` gets the decrypted copies for `localPath`. */
  readonly encryption?: BlobEncryption & { readonly cacheFolder: string };
  /** Tests pass a file system that fails. */
  readonly files?: FilePort;
}

export interface BlobLimits {
  /** Maximum size of a file. */
  readonly fileBytesMax: number;
  /** Maximum number of unfinished uploads per owner. */
  readonly unfinishedPerOwnerMax: number;
  /** Maximum size of an owner's unfinished and unused uploads together. Less if the disk is nearly full. */
  readonly unusedBytesPerOwnerMax: number;
  /** How long an inactive upload is kept. */
  readonly uploadLifetimeMs: number;
  /** Disconnects a sender that is silent for this long. The upload can be resumed. */
  readonly silenceMsMax: number;
  /** Disk space that uploads leave free for the database. */
  readonly diskReserveBytes: number;
}

export const defaultBlobLimits: BlobLimits = {
  fileBytesMax: 5 * 1024 ** 3,
  unfinishedPerOwnerMax: 32,
  unusedBytesPerOwnerMax: 10 * 1024 ** 3,
  uploadLifetimeMs,
  silenceMsMax: 60_000,
  diskReserveBytes: 256 * 1024 ** 2,
};
