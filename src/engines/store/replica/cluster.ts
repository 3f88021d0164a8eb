/** What a replicated store offers in addition: seeing and changing the group. */
import type { Member, MemberAbout, NodeId } from "#raft/configuration.ts";
import type { RaftRole } from "#raft/port.ts";

/** Thrown for changes that are unsafe or not possible now. `code` says why. */
export { RaftRefused } from "#raft/port.ts";

export interface ClusterNode {
  readonly id: NodeId;
  readonly role: Member["role"];
  readonly about: MemberAbout;
  readonly isLeader: boolean;
  /** Whether the answering node can reach it now, in both directions if it leads. True for itself. */
  readonly isReachable: boolean;
  readonly version: string | null;
  /** How many entries it is behind the leader's log. Null if the answering node does not lead. */
  readonly lagEntries: number | null;
  /** How long it has been missing entries that the leader had. Null if the answering node does not lead. */
  readonly behindMs: number | null;
  readonly state: "probe" | "replicate" | "snapshot" | null;
}

export interface ClusterView {
  /** 32 hexadecimal digits that identify the cluster. */
  readonly clusterId: string;
  readonly selfId: NodeId;
  readonly role: RaftRole;
  readonly term: number;
  readonly leaderId: NodeId | null;
  /** Since when the leader is known, in milliseconds UTC by the answering node's clock. Null without a leader. */
  readonly leaderSince: number | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly nodes: readonly ClusterNode[];
  /** Whether this node has been a member since it was opened, even briefly. */
  readonly wasMember: boolean;
  /** The last snapshot that this node took or received. Null if there is none. */
  readonly lastSnapshot: { readonly index: number; readonly at: number; readonly bytes: number } | null;
  /** Why this node does not serve: it differed from the others and rebuilds its copy. Otherwise null. */
  readonly rebuilding: string | null;
}

/**
 * The group that this node belongs to. Changes only work on the leader. Other nodes throw `NotLeader`, and unsafe
 * changes `RaftRefused`.
 */
export interface Cluster {
  view(): ClusterView;
  /**
   * Adds a node as a learner. The leader makes it a voter once it has caught up. If it is already a member, only its
   * details (addresses, name) are updated.
   */
  addMember(member: { readonly id: NodeId; readonly about: MemberAbout }): Promise<void>;
  /** Updates the details of a member. Does nothing for a node that is not a member. */
  updateMember(member: { readonly id: NodeId; readonly about: MemberAbout }): Promise<void>;
  /** Does nothing for a node that is not a member. Refuses if there would be no working quorum. */
  removeMember(id: NodeId): Promise<void>;
  /** Resolves when `to` leads, or any other voter if `to` is null. */
  transferLeadership(to: NodeId | null): Promise<void>;
  /**
   * A node that is still loading its code can pause for longer than an election timeout. Until it has started, it isn't
   * made a voter or asked to lead: in a cluster of two, its pause would cost the leader its quorum.
   */
  setStarting(isStarting: boolean): void;
  /** Calls `listener` whenever this node starts or stops leading (`isLeader`), or learns of another leader. */
  onLeadership(
    listener: (now: { readonly isLeader: boolean; readonly leaderId: NodeId | null }) => void,
  ): () => void;
}
