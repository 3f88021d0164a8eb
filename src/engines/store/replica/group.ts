/**
 * The driver of the consensus core. It gives the core time, messages and proposals, and does what the core asks, in the
 * order that its port requires. It knows no database: committed entries go to a `Machine`, which also receives
 * snapshots. A group of one works the same way, without a transport and ticks.
 */
import { AssertionError } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { Configuration, Member, NodeId } from "#raft/configuration.ts";
import type { Entry, EntryId, Proposal } from "#raft/entry.ts";
import type { Message, SnapshotOffer } from "#raft/message.ts";
import {
  type Effects,
  type MembershipChange,
  type PlantedFault,
  type Raft,
  RaftRefused,
  type RaftStatus,
} from "#raft/port.ts";
import { createRaft } from "#raft/raft.ts";
import { NotLeader } from "../../errors.ts";
import type { RaftDisk } from "../log/disk-port.ts";
import type { Report } from "../sqlite/report.ts";
import { configurationsOf, isMember, isSoleVoter } from "./configurations.ts";
import { type Leadership, LeadershipWatch } from "./leadership-watch.ts";
import type { Machine } from "./machine.ts";
import { PendingProposals, ReadRounds } from "./pending.ts";
import type { PeerFacts, Transport, TransportHandler } from "./transport.ts";

/** How fast the group notices a dead leader. The usual values are those of etcd. */
export interface GroupTiming {
  readonly tickMs: number;
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
}

export const groupTiming: GroupTiming = { tickMs: 50, heartbeatTicks: 2, electionTicks: 20 };

export interface GroupOptions {
  readonly id: NodeId;
  readonly disk: RaftDisk;
  readonly machine: Machine;
  readonly transport: Transport | null;
  readonly clock: Clock;
  readonly report: Report;
  /** Draws a whole number from 0 to `below` - 1. */
  readonly draw: (below: number) => number;
  readonly timing: GroupTiming;
  /** A node with more committed entries to apply than this does not campaign. */
  readonly unappliedMax: number;
  /** Handles messages about snapshots, and what peers report about themselves. */
  readonly snapshots: Pick<TransportHandler, "snapshotOffset" | "receiveSnapshot">;
  readonly facts: () => PeerFacts;
  /** Resolves when everything else that is ready has run, including sockets. */
  readonly nextTurn: () => Promise<void>;
  readonly reads?: "quorum" | "lease";
  readonly plantedFault?: PlantedFault;
}

const appendBytesMax = 1 << 20;
const inFlightMax = 64;

export class Group {
  readonly #options: GroupOptions;
  readonly #disk: RaftDisk;
  readonly #proposals = new PendingProposals();
  readonly #reads: ReadRounds;
  readonly #watch: LeadershipWatch;
  readonly #facts = new Map<NodeId, PeerFacts>();
  #raft: Raft;
  #status: RaftStatus;
  #isSoleVoter: boolean;
  #wasMember: boolean;
  #commitIndex: number;
  #pumping: Promise<void> | null = null;
  #state: "working" | "disk-failed" | "stopped" = "working";
  #isTicking = false;
  #isResigned = false;
  #isFarBehind = false;
  #stopTick: (() => void) | null = null;
  #onTick: (() => void) | null = null;
  /** For the metrics page. */
  readonly counts = {
    elections: 0,
    saves: 0,
    saveMs: 0,
    savedBytes: 0,
    messagesSent: 0,
    messagesReceived: 0,
  };

  constructor(options: GroupOptions) {
    this.#options = options;
    this.#disk = options.disk;
    this.#watch = new LeadershipWatch(options.clock, options.report);
    this.#commitIndex = options.machine.position;
    this.#raft = this.#newCore();
    this.#status = this.#raft.status;
    this.#isSoleVoter = isSoleVoter(this.#status.configuration, options.id);
    this.#wasMember = isMember(this.#status.configuration, options.id);
    this.#reads = new ReadRounds(
      (context) => {
        this.#raft.readIndex(context);
        this.#pump();
      },
      Math.max(2, options.timing.electionTicks >> 1),
    );
  }

  get status(): RaftStatus {
    return this.#status;
  }

  /** Everything up to here may be applied. */
  get commitIndex(): number {
    return this.#commitIndex;
  }

  get leadership(): Leadership {
    return this.#watch.now;
  }

  get leaderSince(): number | null {
    return this.#watch.since;
  }

  get proposalsWaiting(): number {
    return this.#proposals.count;
  }

  /** Whether this node decides alone, so that everything durable here is committed. */
  get isSoleVoter(): boolean {
    return this.#isSoleVoter;
  }

  /** Whether this node has been a member since it was opened. A new node is none until its log says so. */
  get wasMember(): boolean {
    return this.#wasMember;
  }

  /**
   * Whether this leader may accept commands: it knows everything that was ever committed, has told the machine, and is
   * not handing over leadership. The core may know it while the disk is still busy with earlier entries. A command that
   * ran then would not see the end of the last term.
   */
  get mayPropose(): boolean {
    const { role, hasCommittedInTerm, commitIndex, transferringTo } = this.#status;
    const isTold = hasCommittedInTerm && this.#commitIndex >= commitIndex;
    return role === "leader" && isTold && transferringTo === null && this.#state === "working";
  }

  /** What a peer last reported about itself. Null if there hasn't been any report since this node started. */
  factsOf(id: NodeId): PeerFacts | null {
    return this.#facts.get(id) ?? null;
  }

  /** When this resolves, a group of one leads. */
  async lead(): Promise<void> {
    if (!this.isSoleVoter) return;
    this.#raft.campaign();
    this.#pump();
    while (this.#pumping !== null) await this.#pumping;
  }

  /** Starts to communicate with the others. `onTick` runs after each tick. */
  async join(onTick: () => void): Promise<void> {
    const { transport } = this.#options;
    this.#onTick = onTick;
    if (transport === null || this.#isTicking) return;
    this.#isTicking = true;
    await transport.start(this.#handler(), this.#options.facts);
    transport.setPeers(others(this.#status.configuration, this.#options.id));
    this.#tickLater();
  }

  /** Calls `listener` whenever this node starts or stops leading, or learns of another leader. */
  onLeadership(listener: (now: Leadership) => void): () => void {
    return this.#watch.listen(listener);
  }

  /** Resolves with the entry's place once it is committed. `term`: only if this node has led since then. */
  propose(proposal: Proposal, term: number): Promise<EntryId> {
    return this.#input(() => {
      if (this.#raft.status.term !== term) throw new NotLeader(null, { retryAfterMs: 50 });
      return this.#raft.propose(proposal);
    });
  }

  changeMembership(change: MembershipChange): Promise<EntryId> {
    return this.#input(() => this.#raft.changeMembership(change));
  }

  /** Asks a voter to take over. `onLeadership` shows whether it did. */
  transferLeadership(to: NodeId): void {
    this.#refusing(() => this.#raft.transferLeadership(to));
    this.#notice();
    this.#pump();
  }

  /** A read that has applied this index is not older than this moment. Null if no leader could confirm one in time. */
  confirmedIndex(): Promise<number | null> {
    // No one else can have led, even if this node can't write right now.
    if (this.isSoleVoter && this.#state !== "stopped") return Promise.resolve(this.#commitIndex);
    if (this.#state !== "working") return Promise.resolve(null);
    return this.#reads.confirm();
  }

  /** Committed entries from `from` on, as many as `bytesMax` allows, but at least one if there are any. */
  committedEntries(from: number, bytesMax: number): readonly Entry[] {
    const to = Math.min(this.#commitIndex, this.#disk.last.index);
    return from > to ? [] : this.#disk.entries(from, to, bytesMax);
  }

  /** Stops leading and does not campaign until `resume`. */
  resign(): void {
    this.#isResigned = true;
    this.#raft.resign();
    this.#notice();
    this.#pump();
  }

  resume(): void {
    this.#isResigned = false;
    if (!this.#isFarBehind) this.#raft.resume();
    if (this.isSoleVoter && this.#status.role !== "leader") this.#raft.campaign();
    this.#pump();
  }

  /**
   * Tells the Raft core that the offered snapshot is complete, checked and durable here. Resolves when the core has handled it.
   */
  async snapshotReceived(offer: SnapshotOffer): Promise<void> {
    this.#raft.step(offer);
    this.#pump();
    while (this.#pumping !== null) await this.#pumping;
  }

  snapshotSent(to: NodeId, ok: boolean): void {
    if (this.#state === "stopped") return;
    this.#raft.snapshotSent(to, ok);
    this.#pump();
  }

  /**
   * After `diskFailed`: checks what is on disk and continues from there, as after a crash. Rejects while that is
   * impossible.
   */
  async mend(): Promise<void> {
    if (this.#state !== "disk-failed") return;
    await this.#disk.mend();
    // The core relies on entries that the disk may not have, so a new core starts with what it has.
    this.#state = "working";
    this.#commitIndex = Math.max(this.#commitIndex, this.#options.machine.position);
    this.#raft = this.#newCore();
    this.#notice();
    await this.lead();
    this.#pump();
  }

  /** Stops all communication. The disk stays open. */
  async close(): Promise<void> {
    if (this.#state === "working") this.#state = "stopped";
    this.#stopTick?.();
    this.#stopTick = null;
    await this.#pumping;
    this.#state = "stopped";
    this.#proposals.abandon();
    this.#reads.abandon();
    await this.#options.transport?.close();
  }

  #newCore(): Raft {
    const { id, disk, machine, draw, timing, reads, plantedFault } = this.#options;
    this.#isResigned = false;
    this.#isFarBehind = false;
    return createRaft({
      id,
      log: disk,
      hardState: disk.hardState,
      configurations: configurationsOf(machine.configuration, machine.position, disk),
      appliedIndex: this.#commitIndex,
      electionTicks: timing.electionTicks,
      heartbeatTicks: timing.heartbeatTicks,
      draw,
      appendBytesMax,
      inFlightMax,
      reads: reads ?? "quorum",
      ...(plantedFault === undefined ? {} : { plantedFault }),
    });
  }

  async #input(act: () => EntryId): Promise<EntryId> {
    const id = this.#refusing(act);
    const committed = this.#proposals.add(id);
    this.#pump();
    return committed;
  }

  /** Runs what the core may refuse. If another node leads, the error names it. */
  #refusing<T>(act: () => T): T {
    if (this.#state !== "working") throw new NotLeader(null);
    try {
      return act();
    } catch (error) {
      if (error instanceof NotLeader) throw error;
      if (!(error instanceof RaftRefused)) {
        this.#fail(error);
        throw error;
      }
      if (error.code !== "not-leader") throw error;
      throw new NotLeader(this.#watch.now.leaderId, { cause: error });
    }
  }

  /** Does what the core asks, until there is nothing left. Only runs once at a time. */
  #pump(): void {
    if (this.#pumping !== null || this.#state !== "working") return;
    this.#guarded(() => {
      if (!this.#raft.hasEffects) return;
      // Set first: sending a message or answering a read can call this again before `#carryOut` has returned.
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#pumping = promise;
      resolve(
        this.#carryOut().then(() => {
          this.#pumping = null;
          this.#pump();
        }),
      );
    });
  }

  async #carryOut(): Promise<void> {
    try {
      while (this.#state === "working" && this.#raft.hasEffects)
        await this.#carryOutOne(this.#raft.takeEffects());
    } catch (error) {
      this.#fail(error);
    }
  }

  async #carryOutOne(effects: Effects): Promise<void> {
    this.#send(effects.messagesAtOnce);
    const { snapshot } = effects;
    if (snapshot !== null) {
      // The state is about to be replaced, so no one may wait in a transaction on the old one.
      this.#proposals.abandon();
      await this.#save(() => this.#options.machine.install(snapshot));
      await this.#save(() => this.#disk.restartAfter({ index: snapshot.index, term: snapshot.term }));
    }
    if (effects.hardState !== null || effects.entries.length > 0) {
      // Writing to the disk may block. So let the messages leave first, and both happen in parallel.
      if (effects.messagesAtOnce.length > 0) await this.#options.nextTurn();
      await this.#save(() => this.#disk.save(effects));
      for (const { payload } of effects.entries) this.counts.savedBytes += payload.length;
    }
    this.#raft.saved();
    this.#send(effects.messages);
    if (effects.commitIndex > this.#commitIndex) {
      this.#commitIndex = effects.commitIndex;
      this.#proposals.settle(this.#commitIndex, this.#disk);
      this.#options.machine.wake();
    }
    this.#notice();
    this.#reads.settle(effects.reads);
  }

  async #save(act: () => Promise<void>): Promise<void> {
    const { clock } = this.#options;
    const start = clock.monotonic();
    try {
      await act();
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      throw new DiskFailed(error);
    }
    this.counts.saves++;
    this.counts.saveMs += clock.monotonic() - start;
  }

  #fail(error: unknown): void {
    if (this.#state === "stopped") return;
    const isDisk = error instanceof DiskFailed;
    this.#state = isDisk ? "disk-failed" : "stopped";
    // Tell the machine first, so that everyone gets the exact reason.
    if (isDisk) this.#options.machine.diskFailed(error.cause);
    else this.#options.machine.broken(error);
    this.#proposals.abandon(isDisk ? error.cause : error);
    this.#reads.abandon();
    if (isDisk) {
      this.#raft.resign();
      this.#notice();
    } else {
      // Nothing from the core can be trusted any longer.
      this.#watch.see({ isLeader: false, leaderId: null });
    }
  }

  #send(messages: readonly Message[]): void {
    const { transport, machine } = this.#options;
    for (const message of messages) {
      this.counts.messagesSent++;
      if (message.type === "snapshot-offer") machine.sendSnapshot(message);
      else transport?.send(message);
    }
  }

  /** Checks whether this node's role in the group has changed, and tells the listeners. */
  #notice(): void {
    const before = this.#status;
    const now = this.#raft.status;
    this.#status = now;
    if (now.role === "candidate" && before.role !== "candidate") this.counts.elections++;
    if (this.#proposals.count > 0) this.#proposals.abandonOthers(now.role === "leader" ? now.term : null);
    if (now.configuration !== before.configuration) {
      this.#isSoleVoter = isSoleVoter(now.configuration, this.#options.id);
      this.#wasMember ||= isMember(now.configuration, this.#options.id);
      if (this.#isTicking) this.#options.transport?.setPeers(others(now.configuration, this.#options.id));
    }
    const isNew = this.#watch.see({ isLeader: now.role === "leader", leaderId: now.leaderId });
    // A node may become leader before it may accept commands, and may stop accepting them before it stops leading.
    const mayProposeChanged =
      now.hasCommittedInTerm !== before.hasCommittedInTerm || now.transferringTo !== before.transferringTo;
    if (isNew || mayProposeChanged) this.#options.machine.wake();
  }

  #handler(): TransportHandler {
    const { id, machine, snapshots } = this.#options;
    return {
      message: (message) => {
        if (message.to !== id || message.type === "snapshot-offer" || this.#state === "stopped") return;
        // A new node gets a vote only once it has the log. If a voter has no log, it has lost what it promised: its
        // data folder is gone.
        if (message.type === "vote-request" && this.#status.configuration.members.length === 0) return;
        // While its disk fails, a node only listens to who leads, and promises nothing.
        if (this.#state === "disk-failed" && message.type !== "heartbeat") return;
        this.counts.messagesReceived++;
        this.#guarded(() => {
          this.#raft.step(message);
          if (this.#state === "disk-failed") this.#notice();
          this.#pump();
        });
      },
      peerFacts: (peer, facts) => {
        this.#facts.set(peer, facts);
        machine.wake();
      },
      unreachable: (peer) => {
        if (this.#state !== "working") return;
        this.#guarded(() => {
          this.#raft.unreachable(peer);
          this.#pump();
        });
      },
      snapshotOffset: (snapshot) => snapshots.snapshotOffset(snapshot),
      receiveSnapshot: (offer, file, offset, source) =>
        snapshots.receiveSnapshot(offer, file, offset, source),
    };
  }

  #tickLater(): void {
    this.#stopTick = this.#options.clock.after(this.#options.timing.tickMs, () => this.#tick());
  }

  #tick(): void {
    this.#tickLater();
    if (this.#state !== "working") return;
    this.#guarded(() => {
      this.#weighStanding();
      this.#raft.tick();
      this.#notice();
      // While the disk is busy, still send heartbeats.
      if (this.#pumping !== null) this.#send(this.#raft.takeMessagesAtOnce());
      this.#pump();
      this.#reads.tick();
      this.#onTick?.();
    });
  }

  /**
   * A leader accepts no command before it has applied everything that is committed. So a node that has much to apply
   * leaves leading to the others until it is nearly done, and everyone else continues to work.
   */
  #weighStanding(): void {
    const { machine, unappliedMax } = this.#options;
    const isFarBehind = !this.isSoleVoter && this.#commitIndex - machine.position > unappliedMax;
    if (isFarBehind === this.#isFarBehind || this.#status.role === "leader") return;
    this.#isFarBehind = isFarBehind;
    if (isFarBehind) this.#raft.resign();
    else if (!this.#isResigned) this.#raft.resume();
  }

  /**
   * Runs `act`. If a bug makes it throw, this node stops taking part in the group, but the error doesn't reach the transport that
   * called it.
   */
  #guarded(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#fail(error);
    }
  }
}

class DiskFailed extends Error {
  constructor(cause: unknown) {
    super("the log's disk failed", { cause });
  }
}

function others({ members }: Configuration, id: NodeId): readonly Member[] {
  return members.filter((member) => member.id !== id);
}
