/** What a group replicates, as its driver sees it. The database behind it does the work. */
import type { SnapshotId, SnapshotOffer } from "#raft/message.ts";
import type { PlacedConfiguration } from "./configurations.ts";

/** The state to which committed entries are applied. */
export interface Machine {
  /** There may be something to do: entries were committed, or this node's role changed. Returns immediately. */
  wake(): void;
  /** The state includes everything up to here. */
  readonly position: number;
  /** The newest membership in the state, and its entry. */
  readonly configuration: PlacedConfiguration;
  /** Installs the snapshot that was received. Nothing is committed in the meantime. */
  install(snapshot: SnapshotId): Promise<void>;
  /** A follower is so far behind that it needs a snapshot. The machine sends one and then calls `snapshotSent`. */
  sendSnapshot(offer: SnapshotOffer): void;
  /** The log's disk failed. Nothing continues until `mend` has resolved. */
  diskFailed(error: unknown): void;
  /** A bug in our own code has violated an invariant. Nothing more may be sent or written. */
  broken(error: unknown): void;
}
