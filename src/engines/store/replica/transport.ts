/**
 * How the members of a group reach each other, as a port: over gRPC in `engines/peer`, through a simulated network in
 * `sim/`, and not at all in a group of one.
 */
import type { Readable } from "node:stream";
import type { Member, NodeId } from "#raft/configuration.ts";
import type { Message, SnapshotId, SnapshotOffer } from "#raft/message.ts";

/** What a member reports about itself whenever a link opens. */
export interface PeerFacts {
  /** The newest schema it knows, as a number of migrations. A change is only proposed when every voter knows it. */
  readonly schemaKnown: number;
  /** The version of Lyceum that it runs, for people. */
  readonly version: string;
}

/** A snapshot to send: one database file, complete or from `offset` on. */
export interface SnapshotFile {
  readonly id: SnapshotId;
  readonly bytes: number;
  readonly sha256: string;
  read(offset: number): Readable;
}

/** Handles what arrives. For each peer, calls come one at a time, in the order in which the peer sent them. */
export interface TransportHandler {
  message(message: Message): void;
  /** The link to a peer has opened. */
  peerFacts(id: NodeId, facts: PeerFacts): void;
  /** The link to a peer broke. The last messages may be lost. */
  unreachable(id: NodeId): void;
  /**
   * Where an interrupted transfer of this very snapshot can continue: how many bytes are durable here. 0 for the start.
   */
  snapshotOffset(snapshot: {
    readonly id: SnapshotId;
    readonly bytes: number;
    readonly sha256: string;
  }): Promise<number>;
  /** Receives the bytes from `offset` on. Resolves when the snapshot is complete, checked and passed to the Raft core. */
  receiveSnapshot(
    offer: SnapshotOffer,
    file: { readonly bytes: number; readonly sha256: string },
    offset: number,
    source: AsyncIterable<Uint8Array>,
  ): Promise<void>;
}

export interface Transport {
  /** Starts to deliver. Called once, before anything is sent. */
  start(handler: TransportHandler, facts: () => PeerFacts): Promise<void>;
  /**
   * The members to connect to, without this node. Called at the start and whenever the membership or an address
   * changes.
   */
  setPeers(members: readonly Member[]): void;
  /** Sends or drops a message. Never waits and never throws. What can't be sent soon is dropped, oldest first. */
  send(message: Message): void;
  /** Sends a snapshot to the offer's receiver, in checked chunks. Continues where an earlier attempt ended. */
  sendSnapshot(offer: SnapshotOffer, file: SnapshotFile): Promise<void>;
  /** The state of the link to each peer, for people. */
  links(): ReadonlyMap<
    NodeId,
    { readonly isUp: boolean; readonly facts: PeerFacts | null; readonly roundTripMs: number | null }
  >;
  close(): Promise<void>;
}
