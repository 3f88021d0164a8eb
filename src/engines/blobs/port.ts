/**
 * Stores files of any size by their content: a blob's name is the SHA-256 of its bytes. An upload arrives in chunks,
 * can be resumed, and becomes a blob when its last byte is durable. The blob store does not know who may read what. The
 * policy of the operation that refers to a blob decides that.
 */

import type { Readable } from "node:stream";
import { dayMs } from "#base/time-units.ts";
import { Unavailable } from "#engines/errors.ts";

/** The SHA-256 of a blob's bytes in lower-case hexadecimal, 64 characters. */
export type Sha256 = string;
export const sha256Pattern = /^[0-9a-f]{64}$/;

export interface BlobStat {
  readonly sha256: Sha256;
  readonly bytes: number;
}

/** An unfinished or finished upload. It takes bytes in order, and can be used from every node. */
export interface Upload {
  readonly id: string;
  /** Who started it. Only this person can add to it, finish it or refer to it. */
  readonly owner: string;
  /** The original file name. For display, never for a path. */
  readonly fileName: string;
  /** The total size, or null if the sender does not know it. */
  readonly bytesExpected: number | null;
  readonly bytesReceived: number;
  /** Set once the upload is complete and durable. */
  readonly finished: FinishedUpload | null;
  /** Deleted after this time, in milliseconds UTC. */
  readonly expiresAt: number;
}

/** How long an upload is kept after its last byte. */
export const uploadLifetimeMs = dayMs;

export interface FinishedUpload extends BlobStat {
  /** The media type that the bytes show (`application/pdf`), whatever the sender claimed. */
  readonly mediaType: string;
}

/** Files on their way in. */
export interface Uploads {
  /**
   * Starts an upload. If its owner has too many unfinished ones, the longest inactive one is deleted. Throws
   * `BlobError` `too_large` if `bytesExpected` is over the limit for a file or the owner's share of the disk, `too_many`
   * if all others are receiving bytes right now, and `NoDiskSpace` if the disk has no space for it.
   */
  beginUpload(options: {
    readonly owner: string;
    readonly fileName: string;
    readonly bytesExpected: number | null;
  }): Promise<Upload>;
  /**
   * The upload, or null if there is none (it never existed, was deleted, or has expired). Throws `Unavailable` if a
   * node that may have it does not answer. The other methods with an upload's id do the same.
   */
  upload(id: string): Promise<Upload | null>;
  /** The unfinished uploads of `owner` on every node that answers, the latest first. */
  unfinishedUploads(owner: string): Promise<readonly Upload[]>;
  /**
   * Adds the bytes of `source` at `offset`, with backpressure. If the source fails, what has arrived is kept. If the
   * expected size is reached, the upload is finished. Throws `BlobError` `offset_mismatch` if `offset` is not the
   * number of bytes received, `too_large` if the bytes exceed what was announced or allowed, and `busy` if another call
   * is adding to it. Do not change chunks after you have handed them over.
   */
  appendToUpload(id: string, offset: number, source: AsyncIterable<Uint8Array>): Promise<Upload>;
  /** Disconnects the current sender. Resolves when its bytes are saved and others can continue. */
  interruptUpload(id: string): Promise<void>;
  /** Finishes an upload whose size was not announced. Finishing it again gives the same answer. */
  finishUpload(id: string): Promise<Upload>;
  /** Deletes an upload, finished or not. Its blob is deleted later, unless a command refers to it. */
  abandonUpload(id: string): Promise<void>;
  /** Deletes expired uploads and returns their number. */
  expireUploads(): Promise<number>;
}

/** The first and the last byte, as in HTTP ranges. */
export interface BlobRange {
  readonly start: number;
  readonly end: number;
}

/** How a browser is told to treat a file: the values of two HTTP headers. */
export interface ServedAs {
  readonly contentType: string;
  readonly contentDisposition: string;
}

/** Storage that all nodes use together. */
export interface SharedStorage {
  /** A bucket or a folder, for messages. */
  readonly location: string;
  /** Where the addresses from `link` lead. Null if all downloads go through the nodes. */
  readonly linkOrigin: string | null;
}

/** Stored files. With shared storage, every method can throw `StorageUnavailable`. */
export interface Blobs {
  /** Missing if each node has its own copies. */
  readonly shared?: SharedStorage | undefined;
  /** The blob's size, or null if it is missing. */
  stat(sha256: Sha256): Promise<BlobStat | null>;
  /**
   * The bytes in `range`, or all of them. A complete read is checked against the name and ends in `BlobError` `damaged`
   * if it does not match. Checks and backups pass `skipsCache`, to read what is really stored.
   */
  open(sha256: Sha256, range?: BlobRange, options?: { readonly skipsCache: boolean }): Promise<Readable>;
  /**
   * An address that gives anyone the file for a few minutes, or null if it must go through a node, which decrypts it.
   * Only call it if there is a `shared.linkOrigin`.
   */
  link?(sha256: Sha256, servedAs: ServedAs): Promise<string | null>;
  /**
   * Replaces a blob that is damaged or missing here with another node's copy. False if no node has a good one. Throws
   * `Unavailable` if a node that may have one can't be reached or does not send all of it.
   */
  mend(blob: BlobStat): Promise<boolean>;
  /**
   * The path of a local file with the blob, for programs that need one, such as a PDF parser in its own process. Use it
   * right away: it may be in a cache. An encrypted blob is decrypted to the disk for this, so prefer `open`.
   */
  localPath(sha256: Sha256): Promise<string>;
  /** Puts the blob under the current key, and returns whether that changed anything. A missing blob is skipped. */
  reencrypt(sha256: Sha256): Promise<boolean>;
  /** Every blob on this node, in no particular order, with the size that it takes up. For collection. */
  list(): AsyncIterable<BlobStat & { readonly storedAt: number }>;
  /**
   * Deletes a blob and returns whether it did. With `storedBefore`, it keeps a blob that arrived later, so that a
   * decision based on an old list does not delete a file that was just sent again.
   */
  remove(sha256: Sha256, only?: { readonly storedBefore: number }): Promise<boolean>;
}

export interface BlobStore extends Uploads, Blobs {
  close(): Promise<void>;
}

/** Shared storage can't be used right now. This says nothing about any one file. */
export class StorageUnavailable extends Unavailable {
  /** What is wrong and what to do, for operators. The message is for everyone else. */
  readonly problem: string;

  constructor(problem: string, options: { readonly message?: string; readonly cause?: unknown } = {}) {
    const { message = "Files aren't available right now. Try again in a moment.", cause } = options;
    super(message, { retryAfterMs: 5_000, cause });
    this.problem = problem;
  }
}

export const blobErrorCodes = [
  "too_large",
  "offset_mismatch",
  "not_found",
  "damaged",
  "finished",
  "busy",
  "too_many",
] as const;

/** A problem with a file that is not a bug. Shown to the person who sent or requested it. */
export class BlobError extends Error {
  override readonly name = "BlobError";
  readonly code: (typeof blobErrorCodes)[number];

  constructor(code: BlobError["code"], message: string, cause?: unknown) {
    super(message, { cause });
    this.code = code;
  }
}
