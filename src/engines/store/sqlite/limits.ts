/** The limits of the SQLite engine. Tests lower some of them to reach them quickly. */

export interface SqliteLimits {
  /** Maximum number of waiting commands. More are told to try again later. */
  readonly queueMax: number;
  /** Maximum number of commands in one batch, which is one transaction and one entry of the log. */
  readonly batchCommandsMax: number;
  /** After this many bytes bound to statements, a batch accepts no more commands. Roughly the size of its changeset. */
  readonly batchBytesMax: number;
  /** After this many milliseconds of work, a batch accepts no more commands. A long queue stretches this. */
  readonly batchMsMax: number;
  /** Maximum size of an entry. A single command that changes more fails. */
  readonly entryBytesMax: number;
  /** Size of one file of the log, and of the spare for the next. */
  readonly segmentBytes: number;
  /** Number of connections for reads in this process. */
  readonly readersMax: number;
  /** Maximum number of reads that wait for a connection or a position. */
  readonly readsWaitingMax: number;
  /** How long a read waits for its position. */
  readonly readWaitMsMax: number;
  /** Prepared statements kept on each connection. */
  readonly statementsMax: number;
  /** Above this size, the write-ahead log is checkpointed in a worker thread. */
  readonly walWorkerBytes: number;
  /** … and above this size between two batches, so that it starts from its beginning again. */
  readonly walInlineBytes: number;
  /** … and above this size someone should take a look: a long read keeps it from being emptied. */
  readonly walAlarmBytes: number;
  /** How often a store that refuses commands (its disk is full) checks whether it can accept them again. */
  readonly recoveryProbeMs: number;
  /** Entries of the log applied in one transaction while catching up. */
  readonly applyBatchMax: number;
  /** Bytes of the log kept for members that may come back. Beyond that, they need a snapshot. */
  readonly logKeepBytes: number;
  /** … and the maximum for members that are catching up. */
  readonly logKeepBytesMax: number;
  /** A node that lacks no more than this many committed entries may vote and lead, because it delays no one. */
  readonly unappliedMax: number;
  /** How often the leader compares the data of all members. */
  readonly stateHashEveryMs: number;
}

const mebibyte = 1 << 20;

export const sqliteLimits: SqliteLimits = {
  queueMax: 4096,
  batchCommandsMax: 512,
  batchBytesMax: mebibyte,
  batchMsMax: 5,
  entryBytesMax: 32 * mebibyte,
  segmentBytes: 8 * mebibyte,
  readersMax: 4,
  readsWaitingMax: 4096,
  readWaitMsMax: 5_000,
  statementsMax: 512,
  walWorkerBytes: 4 * mebibyte,
  walInlineBytes: 16 * mebibyte,
  walAlarmBytes: 256 * mebibyte,
  recoveryProbeMs: 500,
  applyBatchMax: 64,
  logKeepBytes: 64 * mebibyte,
  logKeepBytesMax: 1024 * mebibyte,
  unappliedMax: 1_000,
  stateHashEveryMs: 60 * 60_000,
};
