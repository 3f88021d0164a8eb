/**
 * Writes the bytes of an upload to disk. It hashes them on the way, writes large batches, keeps at most two in memory,
 * and syncs now and then while more arrive.
 */
import { createHash, type Hash } from "node:crypto";
import { assert } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import type { PortFile } from "./file-port.ts";

const batchBytes = 1024 * 1024;
const checkpointBytes = 32 * 1024 * 1024;

export interface Taking {
  readonly file: PortFile;
  readonly from: number;
  /** Null if the source checks itself. */
  readonly hash: Hash | null;
  /** Throws if the total would be too large. */
  readonly demandFits: (bytes: number) => Promise<void>;
  /** Called with the number of durable bytes. Not called again before it has resolved. */
  readonly checkpoint: (bytes: number) => Promise<void>;
}

/** Stops an upload from outside: because the sender is silent, or the server stops. */
export class Interruption {
  #reject: ((reason: Unavailable) => void) | null = null;
  #reason: Unavailable | null = null;

  interrupt(reason: Unavailable): void {
    this.#reason ??= reason;
    this.#reject?.(this.#reason);
  }

  /**
   * Resolves like `promise`, unless interrupted first. `Promise.race` would keep every promise in memory until the end.
   */
  orInterrupted<T>(promise: Promise<T>): Promise<T> {
    if (this.#reason !== null) return Promise.reject(this.#reason);
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      promise.then(resolve, reject);
    });
  }
}

/** Interrupts `work` if the sender is silent for too long, so that a dead connection does not block the upload. */
export function watchSilence(
  clock: Clock,
  { silenceMsMax }: { readonly silenceMsMax: number },
  work: Interruption,
): { heard: () => void; stop: () => void } {
  let heardAt = clock.monotonic();
  let stop = () => {};
  const watch = () => {
    const left = heardAt + silenceMsMax - clock.monotonic();
    if (left > 0) stop = clock.after(left, watch);
    else work.interrupt(new Unavailable("No data has arrived for a while. Continue the upload."));
  };
  watch();
  return {
    heard: () => {
      heardAt = clock.monotonic();
    },
    stop: () => stop(),
  };
}

/** Hashes the bytes of `file` from `from` up to, but not including, `bytes`. */
export async function hashOf(file: PortFile, bytes: number, from = 0): Promise<Hash> {
  const hash = createHash("sha256");
  const buffer = new Uint8Array(Math.min(bytes, 1024 * 1024));
  for (let position = from; position < bytes;) {
    const count = await file.read(
      buffer.subarray(0, Math.min(buffer.byteLength, bytes - position)),
      position,
    );
    assert(count > 0, "an upload's file holds fewer bytes than its record says");
    hash.update(buffer.subarray(0, count));
    position += count;
  }
  return hash;
}

export interface Taken {
  /** The size of the file. All bytes are hashed, but may not be durable yet. */
  readonly bytes: number;
  /** What interrupted the source, or null if it is complete. */
  readonly brokenBy: { readonly cause: unknown } | null;
}

/**
 * Writes everything from `source` until it ends, fails or is interrupted. Throws only disk errors. After one, the bytes
 * after the last checkpoint are unknown.
 */
export async function takeBytes(
  source: AsyncIterable<Uint8Array>,
  taking: Taking,
  interruption: Interruption,
  onBytes: () => void,
): Promise<Taken> {
  const { file, hash } = taking;
  const iterator = source[Symbol.asyncIterator]();
  let batch: Uint8Array[] = [];
  let batchSize = 0;
  let arrived = taking.from;
  let checkpointed = taking.from;
  let writing: Promise<void> = Promise.resolve();
  let checkpointing: Promise<void> = Promise.resolve();
  let brokenBy: Taken["brokenBy"] = null;
  let ended = false;

  const flush = async () => {
    // One batch is written while the next is collected. If writing failed, it is thrown here.
    await writing;
    const chunks = batch;
    const position = arrived - batchSize;
    batch = [];
    batchSize = 0;
    writing = file.write(chunks, position);
    writing.catch(() => undefined);
  };

  try {
    while (brokenBy === null) {
      const next = await nextOf(iterator, interruption);
      if ("cause" in next) {
        brokenBy = next;
        break;
      }
      if (next.done === true) {
        ended = true;
        break;
      }
      const chunk = next.value;
      brokenBy = await refusalOf(taking, arrived + chunk.byteLength);
      if (brokenBy !== null || chunk.byteLength === 0) continue;
      onBytes();
      hash?.update(chunk);
      batch.push(chunk);
      batchSize += chunk.byteLength;
      arrived += chunk.byteLength;
      if (batchSize < batchBytes) continue;
      await flush();
      if (arrived - checkpointed < checkpointBytes) continue;
      await writing;
      await checkpointing;
      checkpointed = arrived;
      checkpointing = taking.checkpoint(arrived);
      checkpointing.catch(() => undefined);
    }
    if (batchSize > 0) await flush();
    await writing;
    await checkpointing;
  } finally {
    // Nothing may use the file after this function has returned.
    await Promise.allSettled([writing, checkpointing]);
    if (!ended) void iterator.return?.()?.catch(() => undefined);
  }
  return { bytes: arrived, brokenBy };
}

async function refusalOf(taking: Taking, bytes: number): Promise<Taken["brokenBy"]> {
  try {
    await taking.demandFits(bytes);
    return null;
  } catch (cause) {
    return { cause };
  }
}

async function nextOf(
  iterator: AsyncIterator<Uint8Array>,
  interruption: Interruption,
): Promise<IteratorResult<Uint8Array> | { readonly cause: unknown }> {
  try {
    return await interruption.orInterrupted(iterator.next());
  } catch (cause) {
    return { cause };
  }
}
