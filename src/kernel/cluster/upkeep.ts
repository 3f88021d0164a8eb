/** What a node does on its own machine, and admins need to know about. Times are milliseconds UTC. */

export interface Upkeep {
  /** When this node was last backed up. Null if never. */
  lastBackupAt(): Promise<number | null>;
  /** Null on PostgreSQL, which has its own tools. */
  readonly nightlyBackups: NightlyBackups | null;
  /** Why the node can't renew its TLS certificate, and since when. Null if it can, or if that isn't its job. */
  renewalFailure(): Promise<{ readonly problem: string; readonly since: number } | null>;
}

export interface NightlyBackups {
  readonly folder: string;
  /** How many stay in the folder. */
  readonly kept: number;
  /** Only the file's path. Slices never get the key. */
  readonly masterKeyFile: string;
  /** Why the last one failed. Null if it didn't. */
  problem(): Promise<string | null>;
  /** Creates the backup for a day such as `2026-10-21`, unless it exists or one failed a short while ago. */
  ensure(day: string, signal: AbortSignal): Promise<void>;
  /** Creates a backup, unless one was tried since then. */
  ensureSince(at: number, signal: AbortSignal): Promise<void>;
  /** When the last backup was made or failed. 0 if never. */
  lastTriedAt(): Promise<number>;
  /** Those in the folder, newest first. */
  list(): Promise<{ readonly name: string; readonly createdAt: number; readonly bytes: number }[]>;
}

/** For a kernel without a data folder. */
export const noUpkeep: Upkeep = {
  lastBackupAt: async () => null,
  nightlyBackups: null,
  renewalFailure: async () => null,
};
