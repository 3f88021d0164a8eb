/** Who belongs to the group, and how that may change: one voter at a time (Raft thesis, §4.1 and §4.2.1). */

/** A node's id in the group. It is never used again for another node. */
export type NodeId = string;

export interface Member {
  readonly id: NodeId;
  /**
   * A `voter` counts in every quorum. A `learner` gets the log and counts in none: a new node that is catching up, or a
   * copy for reads.
   */
  readonly role: "voter" | "learner";
  /** What others need to reach it. The core does not look inside. */
  readonly about: MemberAbout;
}

/** A member as others see it. */
export interface MemberAbout {
  readonly name: string;
  /** `host:port` of the peer port. */
  readonly peerAddress: string;
  /** Where to reach its HTTP and gRPC transports, or null if it has none. */
  readonly httpUrl: string | null;
  readonly grpcAddress: string | null;
}

/** All members. Each `configuration` entry has the complete list. It applies as soon as it is in a log. */
export interface Configuration {
  readonly members: readonly Member[];
}
