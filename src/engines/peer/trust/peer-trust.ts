/**
 * What a node with a valid certificate may do here. Members may do everything, nodes that have left nothing. Unknown
 * nodes are the hard case. One may have been removed while this node was down, or may lead a membership that this node
 * does not know yet (thesis, §4.1: a server accepts entries from a leader that is not in its own configuration). So
 * they are only heard while no member leads this node.
 */
import type { Clock } from "#base/clock.ts";
import type { Member, NodeId } from "#raft/configuration.ts";
import type { Message } from "#raft/message.ts";

/** A member that led within this time still leads. */
const leadershipMs = 2_000;

export class PeerTrust {
  readonly #selfId: NodeId;
  readonly #clock: Clock;
  readonly #departureMs: number;
  readonly #onGone: (id: NodeId) => void;
  /** Nodes that have left. The value cancels the timer of their grace period (`departureMs`), or is null once that period is over. */
  readonly #departed = new Map<NodeId, (() => void) | null>();
  #members: ReadonlyMap<NodeId, Member> = new Map();
  #ledUntil = Number.NEGATIVE_INFINITY;

  constructor(options: {
    readonly selfId: NodeId;
    readonly clock: Clock;
    /** How long a node that leaves may still speak Raft, because a leader commits its own removal during this time. */
    readonly departureMs: number;
    /** That time is over. */
    onGone(id: NodeId): void;
  }) {
    this.#selfId = options.selfId;
    this.#clock = options.clock;
    this.#departureMs = options.departureMs;
    this.#onGone = options.onGone;
  }

  /** The members, without this node. */
  get members(): ReadonlyMap<NodeId, Member> {
    return this.#members;
  }

  setMembers(members: readonly Member[]): void {
    const former = this.#members;
    this.#members = new Map(
      members.filter(({ id }) => id !== this.#selfId).map((member) => [member.id, member]),
    );
    for (const id of this.#members.keys()) {
      this.#departed.get(id)?.();
      this.#departed.delete(id);
    }
    for (const id of former.keys()) if (!this.#members.has(id)) this.#depart(id);
  }

  #depart(id: NodeId): void {
    const cancel = this.#clock.after(this.#departureMs, () => {
      this.#departed.set(id, null);
      this.#onGone(id);
    });
    this.#departed.set(id, cancel);
  }

  /** Why a node may not speak Raft here, in a sentence. Null if it may. */
  objection(id: NodeId): string | null {
    if (this.#members.has(id)) return null;
    if (this.#departed.get(id) === null)
      return `node ${id} was removed from the cluster, so its certificate is no longer valid: stop it, or let it join again as a new node`;
    if (!this.#departed.has(id) && this.#clock.monotonic() < this.#ledUntil)
      return `node ${id} isn't a member of this cluster (according to node ${this.#selfId}): it was removed, or was only just added`;
    return null;
  }

  /** Remembers a message from a leader among the members. */
  heard({ type, from }: Message): void {
    if ((type === "heartbeat" || type === "append-request") && this.#members.has(from))
      this.#ledUntil = this.#clock.monotonic() + leadershipMs;
  }
}
