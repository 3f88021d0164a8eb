/**
 * Stores blobs in a local folder. A finished upload survives a power failure, byte for byte. An unfinished one can be
 * resumed from its last durable byte, or expires. Nothing else is left behind.
 *
 *     uploads/<id>.json   the record; replaced in one step        blobs/ab/cd/<sha256>   the bytes of a blob
 *     uploads/<id>.part   the bytes so far
 *
 * To finish an upload, first the bytes are synced, then the record with the hash, then the bytes are renamed to their
 * final place. A crash between the last two steps is repaired at the next start. Existing bytes are replaced too: the
 * new ones have just been hashed, the old ones may have rotted.
 *
 * With encryption, an encrypted copy is put in place first. Then the record is saved, and the plain bytes are deleted.
 */

import { createHash, type Hash } from "node:crypto";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { uuidPattern, uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { isWrappedBy } from "#engines/encryption/file-header.ts";
import type { Key } from "#engines/encryption/keys.ts";
import { NoDiskSpace } from "#engines/errors.ts";
import { cacheBytesMax, type FileCache, openFileCache } from "../bucket/cache.ts";
import { asBlobError, type BlobEncryption, noEncryption } from "../encryption.ts";
import { cleanFileName } from "../file-name.ts";
import {
  BlobError,
  type BlobStat,
  type BlobStore,
  type FinishedUpload,
  type Sha256,
  sha256Pattern,
  type Upload,
} from "../port.ts";
import {
  alreadyFinished,
  blobNotFound,
  closing,
  continuedElsewhere,
  demandSize,
  incomplete,
  noSuchUpload,
  tooManyUploads,
  uploadBusy,
  wrongOffset,
} from "../refusals.ts";
import { type FilePort, isCode, nodeFiles, type PortFile, sayWhenFull } from "./file-port.ts";
import { mediaTypeOf } from "./media-type.ts";
import {
  type BlobLimits,
  type BlobReport,
  defaultBlobLimits,
  type LocalBlobStoreOptions,
} from "./options.ts";
import type { UsedBlobs } from "./owner-share.ts";
import { countEveryBytes, demandFairShare } from "./owner-share.ts";
import { type BlobPaths, blobPathsIn, placeBlob } from "./paths.ts";
import { readRange } from "./read-blob.ts";
import { recoverUploads } from "./recover.ts";
import { describeBlob, readStoredBlob, rewrapBlob, type StoredBlob } from "./stored-blob.ts";
import { type BlobTaking, takeBlob } from "./take-blob.ts";
import { hashOf, Interruption, takeBytes, watchSilence } from "./take-bytes.ts";
import { saveRecord, type UploadRecord } from "./upload-record.ts";

/** The local blobs, plus what the replicated store needs. */
export interface LocalBlobs extends BlobStore {
  /**
   * Stores a blob from another node and replaces the local one. If the bytes don't match the blob, it throws
   * `BlobError` `damaged`; if `source` fails, it throws that error. Then nothing has changed.
   */
  take(blob: BlobStat, source: AsyncIterable<Uint8Array>): Promise<void>;
  /** Makes the blob count as new, so that it is not collected soon. False if it is missing. */
  touch(sha256: Sha256): Promise<boolean>;
}

/** Opens the folder, creates it if needed, and repairs what a crash has left. Only one process may use it at a time. */
export async function openLocalBlobStore(options: LocalBlobStoreOptions): Promise<LocalBlobs> {
  const files = options.files ?? nodeFiles;
  const paths = blobPathsIn(options.folder);
  await files.makeFolder(paths.uploads);
  await files.makeFolder(paths.blobs);
  const records = await recoverUploads(files, paths, (each) => options.report?.(each));
  const cache = options.encryption && (await openEmptyCache(options.encryption.cacheFolder, options.clock));
  return new LocalBlobStore({ ...options, files, cache: cache ?? null }, paths, records);
}

/** No other process uses the folder, so decrypted copies that a crash has left are deleted right away. */
async function openEmptyCache(parent: string, clock: Clock): Promise<FileCache> {
  await rm(parent, { recursive: true, force: true });
  return openFileCache({ parent, bytesMax: cacheBytesMax, clock });
}

interface UploadState {
  /** As on disk. */
  record: UploadRecord;
  /** The hash of the durable bytes. Null if they must be read again. */
  hash: Hash | null;
  /** See `CountedUpload`. */
  bytesCounted: number;
  /** Set while a call works on the upload. */
  work: { readonly interruption: Interruption; readonly over: Promise<void> } | null;
}

class LocalBlobStore implements LocalBlobs {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #report: (report: BlobReport) => void;
  readonly #limits: BlobLimits;
  readonly #usedBlobs: UsedBlobs | undefined;
  readonly #files: FilePort;
  readonly #paths: BlobPaths;
  readonly #encryption: BlobEncryption;
  /** Decrypted copies for `localPath`. */
  readonly #cache: FileCache | null;
  readonly #uploads = new Map<string, UploadState>();
  readonly #running = new Set<Promise<unknown>>();
  /** Blobs that are arriving from other nodes. */
  readonly #takings = new Set<Interruption>();
  /** For each blob, the last of the calls that wait to place or delete it. */
  readonly #turns = new Map<string, Promise<unknown>>();
  #closed = false;

  constructor(
    options: LocalBlobStoreOptions & { readonly files: FilePort; readonly cache: FileCache | null },
    paths: BlobPaths,
    records: readonly UploadRecord[],
  ) {
    this.#clock = options.clock;
    this.#random = options.random;
    this.#report = (each) => options.report?.(each);
    this.#limits = { ...defaultBlobLimits, ...options.limits };
    this.#usedBlobs = options.usedBlobs;
    this.#files = options.files;
    this.#encryption = options.encryption ?? noEncryption;
    this.#cache = options.cache;
    this.#paths = paths;
    for (const record of records)
      this.#uploads.set(record.id, { record, hash: null, bytesCounted: 0, work: null });
  }

  async beginUpload(request: {
    readonly owner: string;
    readonly fileName: string;
    readonly bytesExpected: number | null;
  }): Promise<Upload> {
    const { owner, bytesExpected } = request;
    this.#demandOpen();
    demandSize(this.#limits, bytesExpected ?? 0, null);
    await this.#makeRoomFor(owner);
    const now = this.#clock.now();
    const state: UploadState = {
      record: {
        id: uuidv7(now, this.#random),
        owner,
        fileName: cleanFileName(request.fileName),
        bytesExpected,
        bytesDurable: 0,
        finished: null,
        expiresAt: now + this.#limits.uploadLifetimeMs,
      },
      hash: createHash("sha256"),
      bytesCounted: 0,
      work: null,
    };
    // Counted from now on, so that many uploads started at the same time can't exceed the limit.
    this.#uploads.set(state.record.id, state);
    try {
      return await this.#working(state, async () => {
        // For a moment, there is both a plain and an encrypted copy.
        await this.#demandRoom((bytesExpected ?? 0) * (this.#encryption === noEncryption ? 1 : 2));
        await this.#demandShare(owner);
        await this.#save(state, {});
        if (bytesExpected === 0) await this.#withPart(state, (part) => this.#finish(state, part));
        return viewOf(state);
      });
    } catch (error) {
      this.#uploads.delete(state.record.id);
      throw error;
    }
  }

  async upload(id: string): Promise<Upload | null> {
    const state = this.#living(id);
    return state === null ? null : viewOf(state);
  }

  async unfinishedUploads(owner: string): Promise<readonly Upload[]> {
    return this.#unfinishedOf(owner).toReversed().map(viewOf);
  }

  async appendToUpload(id: string, offset: number, source: AsyncIterable<Uint8Array>): Promise<Upload> {
    const state = this.#demandLiving(id);
    if (state.record.finished !== null) throw alreadyFinished();
    return this.#working(state, (work) => this.#append(state, offset, source, work));
  }

  async interruptUpload(id: string): Promise<void> {
    const work = this.#living(id)?.work;
    work?.interruption.interrupt(continuedElsewhere());
    await work?.over;
  }

  async finishUpload(id: string): Promise<Upload> {
    const state = this.#demandLiving(id);
    return this.#working(state, async () => {
      const { finished, bytesExpected, bytesDurable } = state.record;
      if (finished !== null) return viewOf(state);
      if (bytesExpected !== null && bytesExpected !== bytesDurable)
        throw incomplete(bytesDurable, bytesExpected);
      await this.#withPart(state, (part) => this.#finish(state, part));
      return viewOf(state);
    });
  }

  async abandonUpload(id: string): Promise<void> {
    const state = this.#uploads.get(id);
    if (state === undefined) return;
    await this.#working(state, async () => {
      if (state.record.finished !== null && state.record.expiresAt > this.#clock.now())
        return this.#save(state, { isAbandoned: true, fileName: "" });
      // Delete the record first. Bytes without a record are cleaned up at the next start, but a record without bytes
      // would look like damage.
      await this.#files.unlink(this.#paths.record(id));
      await this.#files.syncFolder(this.#paths.uploads);
      await this.#files.unlink(this.#paths.part(id));
      this.#uploads.delete(id);
    });
  }

  async stat(sha256: string): Promise<BlobStat | null> {
    const stored = await this.#describe(sha256);
    return stored === null ? null : { sha256, bytes: stored.bytes };
  }

  async open(sha256: string, range?: { readonly start: number; readonly end: number }): Promise<Readable> {
    const file = await this.#openBlob(sha256);
    const onDamage = () => this.#report({ kind: "damaged", sha256 });
    return readStoredBlob({ file, sha256, range, onDamage }, this.#encryption.keys);
  }

  /** Always false: a single machine has no other copy to repair a blob from. */
  async mend(): Promise<boolean> {
    return false;
  }

  async take(blob: BlobStat, source: AsyncIterable<Uint8Array>): Promise<void> {
    this.#demandOpen();
    assert(sha256Pattern.test(blob.sha256), "a blob is named by its hash");
    demandSize(this.#limits, blob.bytes, null);
    await this.#store(blob, source, await this.#encryption.currentKey());
  }

  async reencrypt(sha256: string): Promise<boolean> {
    const key = await this.#encryption.currentKey();
    const stored = key === null ? null : await this.#describe(sha256);
    if (key === null || stored === null) return false;
    if (stored.header !== null)
      return !isWrappedBy(stored.header, sha256, key.id) && this.#rewrap(sha256, key);
    const source = await this.open(sha256);
    await this.#store({ sha256, bytes: stored.bytes }, source, key).finally(() => source.destroy());
    return true;
  }

  #rewrap(sha256: string, key: Key): Promise<boolean> {
    return this.#inTurn(sha256, async () => {
      const file = await this.#openBlob(sha256, "update");
      try {
        return await rewrapBlob(file, sha256, { keys: this.#encryption.keys, key });
      } catch (error) {
        throw asBlobError(error);
      } finally {
        await file.close();
      }
    });
  }

  async #store(blob: BlobStat, source: AsyncIterable<Uint8Array>, key: Key | null): Promise<void> {
    await this.#demandRoom(blob.bytes);
    const id = uuidv7(this.#clock.now(), this.#random);
    const interruption = new Interruption();
    this.#takings.add(interruption);
    const running = this.#takeInPlace({ id, blob, source, key, interruption });
    this.#running.add(running);
    try {
      await running;
    } catch (error) {
      throw sayWhenFull(error);
    } finally {
      this.#running.delete(running);
      this.#takings.delete(interruption);
    }
  }

  async touch(sha256: string): Promise<boolean> {
    if (!sha256Pattern.test(sha256)) return false;
    return this.#inTurn(sha256, async () => {
      if ((await this.#files.stat(this.#paths.blob(sha256))) === null) return false;
      const file = await this.#files.open(this.#paths.blob(sha256), "update");
      try {
        await file.setChangedAt(this.#clock.now());
      } finally {
        await file.close();
      }
      return true;
    });
  }

  async localPath(sha256: string): Promise<string> {
    const stored = await this.#describe(sha256);
    if (stored === null) throw blobNotFound();
    // A plain file could be replaced by an encrypted one before the caller opens it, so it's copied too.
    if (this.#cache === null) return this.#paths.blob(sha256);
    if (this.#cache.find(sha256) === null) await this.#demandRoom(stored.bytes);
    return (await this.#cache.load(sha256, () => this.open(sha256))).path;
  }

  async *list(): AsyncIterable<BlobStat & { readonly storedAt: number }> {
    const { blobs } = this.#paths;
    for (const first of await this.#files.list(blobs))
      for (const second of await this.#files.list(join(blobs, first)))
        for (const sha256 of await this.#files.list(join(blobs, first, second))) {
          if (!sha256Pattern.test(sha256)) continue;
          const facts = await this.#files.stat(this.#paths.blob(sha256));
          if (facts !== null) yield { sha256, bytes: facts.bytes, storedAt: facts.changedAt };
        }
  }

  async remove(sha256: string, only?: { readonly storedBefore: number }): Promise<boolean> {
    if (!sha256Pattern.test(sha256)) return false;
    return this.#inTurn(sha256, async () => {
      const path = this.#paths.blob(sha256);
      const facts = await this.#files.stat(path);
      if (facts === null || (only !== undefined && facts.changedAt >= only.storedBefore)) return false;
      await this.#files.unlink(path);
      await this.#files.syncFolder(dirname(path));
      await this.#cache?.drop(sha256);
      return true;
    });
  }

  async expireUploads(): Promise<number> {
    const now = this.#clock.now();
    let count = 0;
    for (const [id, { record, work }] of this.#uploads) {
      if (record.expiresAt > now || work !== null) continue;
      await this.abandonUpload(id);
      count++;
    }
    return count;
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (const { work } of this.#uploads.values()) work?.interruption.interrupt(closing());
    for (const taking of this.#takings) taking.interrupt(closing());
    await Promise.allSettled([...this.#running, ...this.#turns.values()]);
    await this.#cache?.close();
  }

  async #takeInPlace(
    taking: Pick<BlobTaking, "id" | "blob" | "source" | "key" | "interruption">,
  ): Promise<void> {
    const { id, interruption } = taking;
    const { sha256 } = taking.blob;
    const silence = watchSilence(this.#clock, this.#limits, interruption);
    try {
      await takeBlob({
        files: this.#files,
        paths: this.#paths,
        ...taking,
        heard: silence.heard,
        demandRoom: () => this.#demandRoom(0),
        now: this.#clock.now(),
      });
      await this.#inTurn(sha256, () => placeBlob(this.#files, this.#paths, id, sha256));
    } catch (error) {
      await this.#files.unlink(this.#paths.part(id));
      throw error;
    } finally {
      silence.stop();
    }
  }

  async #append(
    state: UploadState,
    offset: number,
    source: AsyncIterable<Uint8Array>,
    work: Interruption,
  ): Promise<Upload> {
    const from = state.record.bytesDurable;
    if (offset !== from) throw wrongOffset(from);
    return this.#withPart(state, async (part) => {
      // A failed write may have left bytes after the durable ones.
      await part.truncate(from);
      const hash = state.hash ?? (await hashOf(part, from));
      // While bytes arrive, the hash is ahead of the record. They match again when all bytes are durable.
      state.hash = null;
      const checkpoint = async (bytes: number) => {
        await part.sync();
        await this.#demandRoom(0);
        await this.#save(state, { bytesDurable: bytes, expiresAt: this.#newExpiry() });
      };
      const demandFits = async (bytes: number) => {
        const { owner, bytesExpected } = state.record;
        demandSize(this.#limits, bytes, bytesExpected);
        if (bytesExpected !== null || bytes < state.bytesCounted + countEveryBytes) return;
        state.bytesCounted = bytes;
        await this.#demandShare(owner);
      };
      // Count again from the start, or each new attempt would get past the limit by a little more.
      state.bytesCounted = 0;
      const silence = watchSilence(this.#clock, this.#limits, work);
      const taken = await takeBytes(
        source,
        { file: part, from, hash, demandFits, checkpoint },
        work,
        silence.heard,
      ).finally(silence.stop);
      if (taken.bytes > state.record.bytesDurable) {
        await part.sync();
        await this.#save(state, { bytesDurable: taken.bytes, expiresAt: this.#newExpiry() });
      }
      state.hash = hash;
      if (taken.bytes === state.record.bytesExpected) await this.#finish(state, part);
      else if (taken.brokenBy !== null) throw taken.brokenBy.cause;
      return viewOf(state);
    });
  }

  /** Turns the durable bytes in `part` into a blob. */
  async #finish(state: UploadState, part: PortFile): Promise<void> {
    const { id, bytesDurable } = state.record;
    const hash = state.hash ?? (await hashOf(part, bytesDurable));
    state.hash = null;
    const mediaType = await mediaTypeOf(part, bytesDurable);
    const finished: FinishedUpload = { sha256: hash.digest("hex"), bytes: bytesDurable, mediaType };
    const key = await this.#encryption.currentKey();
    if (key !== null) {
      const file = { stat: () => part.stat(), read: part.read.bind(part), close: async () => {} };
      const plain = readRange({ file, ...finished, from: 0, to: bytesDurable, verify: false, onDamage() {} });
      await this.#store(finished, plain, key).finally(() => plain.destroy());
      await this.#save(state, { finished, expiresAt: this.#newExpiry() });
      return this.#files.unlink(this.#paths.part(id));
    }
    await part.truncate(bytesDurable);
    await part.setChangedAt(this.#clock.now());
    await part.sync();
    await this.#inTurn(finished.sha256, async () => {
      await saveRecord(this.#files, this.#paths.uploads, this.#paths.record(id), {
        ...state.record,
        finished,
        expiresAt: this.#newExpiry(),
      });
      await placeBlob(this.#files, this.#paths, id, finished.sha256);
      state.record = { ...state.record, finished, expiresAt: this.#newExpiry() };
    });
  }

  async #save(state: UploadState, change: Partial<UploadRecord>): Promise<void> {
    const record = { ...state.record, ...change };
    await saveRecord(this.#files, this.#paths.uploads, this.#paths.record(record.id), record);
    state.record = record;
  }

  async #withPart<T>(state: UploadState, use: (part: PortFile) => Promise<T>): Promise<T> {
    const part = await this.#files.open(this.#paths.part(state.record.id), "create");
    try {
      return await use(part);
    } finally {
      await part.close();
    }
  }

  /** Runs `work` exclusively on this upload. `close` waits for it. */
  async #working<T>(state: UploadState, work: (interruption: Interruption) => Promise<T>): Promise<T> {
    this.#demandOpen();
    if (state.work !== null) throw uploadBusy();
    const interruption = new Interruption();
    const { promise: over, resolve: end } = Promise.withResolvers<void>();
    state.work = { interruption, over };
    const running = work(interruption);
    this.#running.add(running);
    try {
      return await running;
    } catch (error) {
      throw sayWhenFull(error);
    } finally {
      this.#running.delete(running);
      state.work = null;
      end();
    }
  }

  async #inTurn<T>(sha256: string, work: () => Promise<T>): Promise<T> {
    const before = this.#turns.get(sha256) ?? Promise.resolve();
    const turn = before.then(work, work);
    this.#turns.set(sha256, turn);
    try {
      return await turn;
    } finally {
      if (this.#turns.get(sha256) === turn) this.#turns.delete(sha256);
    }
  }

  /** Null if the blob is missing. */
  async #describe(sha256: string): Promise<StoredBlob | null> {
    let file: PortFile;
    try {
      file = await this.#openBlob(sha256);
    } catch (error) {
      if (error instanceof BlobError) return null;
      throw error;
    }
    return describeBlob(file, sha256).finally(() => file.close());
  }

  async #openBlob(sha256: string, mode: "read" | "update" = "read"): Promise<PortFile> {
    if (!sha256Pattern.test(sha256)) throw blobNotFound();
    try {
      return await this.#files.open(this.#paths.blob(sha256), mode);
    } catch (error) {
      throw isCode(error, "ENOENT") ? blobNotFound() : error;
    }
  }

  #living(id: string): UploadState | null {
    const state = uuidPattern.test(id) ? this.#uploads.get(id) : undefined;
    if (state === undefined || state.record.isAbandoned) return null;
    return state.record.expiresAt <= this.#clock.now() ? null : state;
  }

  #demandLiving(id: string): UploadState {
    const state = this.#living(id);
    if (state === null) throw noSuchUpload();
    return state;
  }

  /** The owner's unfinished uploads, the longest inactive first. */
  #unfinishedOf(owner: string): UploadState[] {
    return [...this.#uploads.values()]
      .filter(
        ({ record }) =>
          record.owner === owner && record.finished === null && record.expiresAt > this.#clock.now(),
      )
      .sort((one, other) => one.record.expiresAt - other.record.expiresAt);
  }

  /** Interrupted uploads must not keep their owner from sending: the oldest makes room for a new one. */
  async #makeRoomFor(owner: string): Promise<void> {
    const unfinished = this.#unfinishedOf(owner);
    if (unfinished.length < this.#limits.unfinishedPerOwnerMax) return;
    const oldest = unfinished.find(({ work }) => work === null);
    if (oldest === undefined) throw tooManyUploads(unfinished.length);
    await this.abandonUpload(oldest.record.id);
  }

  async #demandShare(owner: string): Promise<void> {
    const usedBlobs = this.#usedBlobs;
    if (usedBlobs === undefined) return;
    const { unusedBytesPerOwnerMax: bytesMax, diskReserveBytes } = this.#limits;
    const now = this.#clock.now();
    const own = [...this.#uploads.values()].filter(
      ({ record }) => record.owner === owner && record.expiresAt > now,
    );
    const freeBytes = (await this.#files.freeBytes(this.#paths.uploads)) - diskReserveBytes;
    await demandFairShare(own, { bytesMax, freeBytes, usedBlobs });
  }

  async #demandRoom(bytes: number): Promise<void> {
    const free = await this.#files.freeBytes(this.#paths.uploads);
    if (free < bytes + this.#limits.diskReserveBytes) throw new NoDiskSpace();
  }

  #demandOpen(): void {
    if (this.#closed) throw closing();
  }

  #newExpiry(): number {
    return this.#clock.now() + this.#limits.uploadLifetimeMs;
  }
}

function viewOf(state: UploadState): Upload {
  const { bytesDurable, ...record } = state.record;
  return { ...record, bytesReceived: bytesDurable };
}
