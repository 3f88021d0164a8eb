/**
 * Copies the write-ahead log into the database file, mostly in a worker thread, so that no one has to wait. If the log
 * grows beyond a second limit, it happens between two batches, so that the log can start from its beginning again. The
 * commit log may only be trimmed after a complete, synced checkpoint.
 */
import { type Connection, lockWaitMsMax } from "../connection.ts";
import type { SqliteLimits } from "../limits.ts";
import { readMeta } from "../meta.ts";
import type { Report } from "../report.ts";

/** Makes checkpoints next to the store: a thread, or nothing in the simulator. */
export interface CheckpointWorker {
  /** Everything up to this position is synced in the database file. Null if it did not get that far. */
  checkpoint(): Promise<number | null>;
  close(): Promise<void>;
}

export interface CheckpointerOptions {
  /** Only used between batches. */
  readonly connection: Connection;
  /** Starts the worker when it is first needed. */
  readonly worker: () => CheckpointWorker;
  readonly limits: SqliteLimits;
  readonly report: Report;
  /** Everything up to this position is synced in the database file. */
  readonly onDurable: (position: number) => void;
  readonly onTrouble: (error: unknown) => void;
}

interface WalState {
  readonly busy: number;
  readonly log: number;
  readonly checkpointed: number;
}

const frameBytes = 4096 + 24;
/**
 * The write-ahead log's size is only checked once in this many batches, because even microseconds would slow down batches of one
 * command.
 */
const batchesPerLook = 16;
/** How long a restart of the log can delay commands: this many short waits. */
const restartTriesMax = 10;
const restartWaitMs = 5;

export class Checkpointer {
  readonly #options: CheckpointerOptions;
  readonly #look;
  #worker: CheckpointWorker | null = null;
  #working: Promise<void> | null = null;
  #alarmed = false;
  #batches = 0;
  /** The size of the log when we last waited for readers. */
  #waitedAtBytes = 0;
  #closing = false;
  completed = 0;

  constructor(options: CheckpointerOptions) {
    this.#options = options;
    this.#look = options.connection.database.prepare("PRAGMA wal_checkpoint(NOOP)");
  }

  /** Checks the size of the write-ahead log and does what is due. */
  betweenBatches(): void {
    const { limits } = this.#options;
    if (this.#batches++ % batchesPerLook !== 0) return;
    const wal = this.#look.get() as unknown as WalState;
    const pendingBytes = (wal.log - wal.checkpointed) * frameBytes;
    const bytes = wal.log * frameBytes;
    if (this.#working !== null) return;
    this.#waitedAtBytes = Math.min(this.#waitedAtBytes, bytes);
    if (bytes > limits.walInlineBytes) this.#inline(bytes);
    else if (pendingBytes > limits.walWorkerBytes) this.#askWorker();
    this.#watchSize(bytes);
  }

  /** Makes a checkpoint on this thread once the worker is idle. Rejects if the disk fails. */
  async requireRoom(): Promise<void> {
    await this.#working;
    this.#checkpoint();
  }

  async close(): Promise<void> {
    this.#closing = true;
    await this.#working;
    await this.#worker?.close();
  }

  #inline(bytes: number): void {
    try {
      if (bytes > this.#waitedAtBytes + 2 * this.#options.limits.walInlineBytes) {
        this.#waitedAtBytes = bytes;
        this.#waitForReaders();
      }
      this.#checkpoint();
    } catch (error) {
      this.#options.onTrouble(error);
    }
  }

  /**
   * The log only starts again at a moment when no read uses it. With busy readers in other processes, that moment never
   * comes unless commands pause for it. A long read can't be waited for, so this is brief and rare.
   */
  #waitForReaders(): void {
    const { database } = this.#options.connection;
    database.exec(`PRAGMA busy_timeout = ${restartWaitMs}`);
    try {
      for (let tries = 0; tries < restartTriesMax; tries++)
        if (database.prepare("PRAGMA wal_checkpoint(RESTART)").get()?.busy === 0) return;
    } finally {
      database.exec(`PRAGMA busy_timeout = ${lockWaitMsMax}`);
    }
  }

  #checkpoint(): void {
    const { connection, onDurable } = this.#options;
    // No one writes now, so a complete checkpoint covers exactly what is committed, and SQLite syncs it.
    const { index } = readMeta(connection.database);
    const wal = connection.database.prepare("PRAGMA wal_checkpoint(PASSIVE)").get() as unknown as WalState;
    if (wal.busy !== 0 || wal.log !== wal.checkpointed) return;
    this.completed++;
    onDurable(index);
  }

  #askWorker(): void {
    if (this.#closing) return;
    this.#worker ??= this.#options.worker();
    this.#working = this.#worker
      .checkpoint()
      .finally(() => {
        this.#working = null;
      })
      .then((durable) => {
        if (durable === null) return;
        this.completed++;
        this.#options.onDurable(durable);
      })
      .catch((error: unknown) => this.#options.onTrouble(error));
  }

  #watchSize(bytes: number): void {
    const isLarge = bytes > this.#options.limits.walAlarmBytes;
    if (isLarge && !this.#alarmed) {
      this.#options.report({
        level: "warn",
        event: "wal-large",
        message: `The write-ahead log has grown to ${bytes >> 20} MiB, because a read that doesn't end keeps it from being emptied.`,
        facts: { bytes },
      });
    }
    this.#alarmed = isLarge;
  }
}
