/**
 * Shows and changes the group for everything above the store. On each tick, the leader also makes new nodes voters once
 * they have caught up.
 */
import type { Clock } from "#base/clock.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Member, MemberAbout, NodeId } from "#raft/configuration.ts";
import { type MembershipChange, RaftRefused } from "#raft/port.ts";
import { NotLeader, Unavailable } from "../../errors.ts";
import { Behind } from "./behind.ts";
import type { Cluster, ClusterNode, ClusterView } from "./cluster.ts";
import type { Group } from "./group.ts";
import type { Leadership } from "./leadership-watch.ts";
import type { Transport } from "./transport.ts";

export interface GroupClusterOptions {
  readonly group: Group;
  readonly selfId: NodeId;
  readonly clusterId: string;
  readonly version: string;
  readonly transport: Transport | null;
  /** Used to ask the others how far they are. Null without others. */
  readonly peers: Pick<Peers, "ask" | "answer"> | null;
  readonly clock: Clock;
  readonly position: () => number;
  /** A node may vote and lead if it lacks no more than this many committed entries. */
  readonly unappliedMax: number;
  readonly schemaVersion: () => number;
  readonly lastSnapshot: () => ClusterView["lastSnapshot"];
  readonly rebuilding: () => string | null;
}

/** How long a change waits for the one before it. */
const changeWaitMsMax = 5_000;
const retryMs = 50;
/** "How far have you applied the log?" To lead, a node must have applied it, not just stored it. */
const positionQuestion = "store.position";
const positionMsMax = 1_000;
/** How long a voter has to take over. */
const transferMsMax = 5_000;

export class GroupCluster implements Cluster {
  readonly #options: GroupClusterOptions;
  readonly #behind = new Behind();
  #isKeeping = false;
  #isStarting = false;

  constructor(options: GroupClusterOptions) {
    this.#options = options;
    options.peers?.answer(positionQuestion, async () => (this.#isStarting ? null : options.position()));
  }

  view(): ClusterView {
    const { group, clusterId, selfId, position, lastSnapshot, rebuilding } = this.#options;
    const { role, term, configuration, commitIndex } = group.status;
    return {
      clusterId,
      selfId,
      role,
      term,
      leaderId: group.leadership.leaderId,
      leaderSince: group.leaderSince,
      commitIndex,
      appliedIndex: position(),
      nodes: configuration.members.map((member) => this.#node(member)),
      wasMember: group.wasMember,
      lastSnapshot: lastSnapshot(),
      rebuilding: rebuilding(),
    };
  }

  async addMember({ id, about }: { readonly id: NodeId; readonly about: MemberAbout }): Promise<void> {
    await this.#change((members) => {
      const known = members.find((member) => member.id === id);
      if (known === undefined) return { kind: "add-learner", member: { id, role: "learner", about } };
      return isSame(known.about, about) ? null : { kind: "update", member: { ...known, about } };
    });
  }

  async updateMember({ id, about }: { readonly id: NodeId; readonly about: MemberAbout }): Promise<void> {
    await this.#change((members) => {
      const known = members.find((member) => member.id === id);
      const isNews = known !== undefined && !isSame(known.about, about);
      return isNews ? { kind: "update", member: { ...known, about } } : null;
    });
  }

  async removeMember(id: NodeId): Promise<void> {
    await this.#change((members) =>
      members.some((member) => member.id === id) ? { kind: "remove", id } : null,
    );
  }

  async transferLeadership(to: NodeId | null): Promise<void> {
    const { group, selfId, clock } = this.#options;
    const { isLeader, leaderId } = group.leadership;
    if (to !== null && to === leaderId) return;
    if (!isLeader) throw new NotLeader(leaderId);
    const target = to ?? (await this.#nextLeader());
    if (target === null || target === selfId)
      throw new RaftRefused("unknown-member", "No other voting node can become the leader right now.");
    if (!(await this.#isNear(target)))
      throw new RaftRefused(
        "not-caught-up",
        `Node ${target} hasn't applied the log yet. If it became the leader now, changes would have to wait.`,
      );
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const stopTimer = clock.after(transferMsMax, () =>
      reject(new Unavailable("the new leader didn't take over in time, so this node stays the leader")),
    );
    const stopListening = group.onLeadership((now) => {
      if (now.leaderId === null || now.isLeader) return;
      if (to === null || now.leaderId === to) resolve();
      else reject(new Unavailable("a different node became the leader"));
    });
    try {
      group.transferLeadership(target);
      await promise;
    } finally {
      stopTimer();
      stopListening();
    }
  }

  setStarting(isStarting: boolean): void {
    this.#isStarting = isStarting;
  }

  onLeadership(listener: (now: Leadership) => void): () => void {
    return this.#options.group.onLeadership(listener);
  }

  /** What the leader does on its own. Called on each tick. */
  keep(): void {
    const { group, clock } = this.#options;
    this.#behind.see(group.status, clock.monotonic());
    if (this.#isKeeping || !group.mayPropose || !group.status.isConfigurationCommitted) return;
    const change = this.#promotion();
    if (change === null) return;
    this.#isKeeping = true;
    const settled = () => {
      this.#isKeeping = false;
    };
    // If it is refused or lost now, a later tick tries again.
    this.#isNear(change.id)
      .then(async (isNear) => {
        if (isNear) await group.changeMembership(change);
      })
      .then(settled, settled);
  }

  /** Whether a node has applied nearly everything that is committed. False if it is starting or silent. */
  async #isNear(id: NodeId): Promise<boolean> {
    const { group, peers, unappliedMax } = this.#options;
    const { commitIndex } = group;
    const position = await peers
      ?.ask(id, positionQuestion, null, { timeoutMs: positionMsMax })
      .catch(() => null);
    return typeof position === "number" && commitIndex - position <= unappliedMax;
  }

  #node(member: Member): ClusterNode {
    const { group, selfId, transport, version, clock } = this.#options;
    const { id, role, about } = member;
    const isSelf = id === selfId;
    const link = transport?.links().get(id);
    const { progress, last } = group.status;
    const known = progress.get(id);
    return {
      id,
      role,
      about,
      isLeader: id === group.leadership.leaderId,
      // One direction of the link may be dead. A leader only counts nodes that answer.
      isReachable: isSelf || (link?.isUp === true && known?.isActive !== false),
      version: isSelf ? version : (link?.facts?.version ?? group.factsOf(id)?.version ?? null),
      lagEntries: isSelf && group.leadership.isLeader ? 0 : known ? last.index - known.matchIndex : null,
      behindMs: isSelf && group.leadership.isLeader ? 0 : this.#behind.durationMs(id, clock.monotonic()),
      state: known?.state ?? null,
    };
  }

  /**
   * Proposes the change that `changeOf` returns for the current members, once the one before it is committed. Null for
   * no change.
   */
  async #change(changeOf: (members: readonly Member[]) => MembershipChange | null): Promise<void> {
    const { group, clock } = this.#options;
    const giveUpAt = clock.monotonic() + changeWaitMsMax;
    for (;;) {
      if (!group.leadership.isLeader) throw new NotLeader(group.leadership.leaderId);
      const change = changeOf(group.status.configuration.members);
      if (change === null) return;
      try {
        await group.changeMembership(change);
        return;
      } catch (error) {
        const isEarly =
          error instanceof RaftRefused &&
          (error.code === "configuration-pending" || error.code === "not-ready");
        if (!isEarly || clock.monotonic() >= giveUpAt) throw error;
      }
      await new Promise<void>((resolve) => clock.after(retryMs, resolve));
    }
  }

  /** The voter with the most of the log, among those that could lead right now. */
  async #nextLeader(): Promise<NodeId | null> {
    const { status } = this.#options.group;
    const candidates = status.configuration.members
      .filter(({ id, role }) => role === "voter" && status.progress.get(id)?.isActive === true)
      .map(({ id }) => ({ id, matchIndex: status.progress.get(id)?.matchIndex ?? 0 }))
      .sort((one, other) => other.matchIndex - one.matchIndex);
    const areNear = await Promise.all(candidates.map(({ id }) => this.#isNear(id)));
    return candidates.find((_each, place) => areNear[place])?.id ?? null;
  }

  #promotion(): Extract<MembershipChange, { kind: "promote" }> | null {
    const { group, schemaVersion } = this.#options;
    const { configuration, progress } = group.status;
    const ready = configuration.members.find(
      ({ id, role }) =>
        role === "learner" &&
        progress.get(id)?.state === "replicate" &&
        progress.get(id)?.isActive === true &&
        (group.factsOf(id)?.schemaKnown ?? -1) >= schemaVersion(),
    );
    return ready === undefined ? null : { kind: "promote", id: ready.id };
  }
}

function isSame(one: MemberAbout, other: MemberAbout): boolean {
  return (
    one.name === other.name &&
    one.peerAddress === other.peerAddress &&
    one.httpUrl === other.httpUrl &&
    one.grpcAddress === other.grpcAddress
  );
}
