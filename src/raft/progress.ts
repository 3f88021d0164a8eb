/**
 * What a leader knows about one follower's log, and how it sends to it:
 *   `probe`      it is unknown where the logs match: one append at a time, until one is accepted;
 *   `replicate`  appends are sent without waiting, as many as the window allows;
 *   `snapshot`   what it needs was trimmed: nothing is sent until the snapshot has arrived.
 */
import { assert } from "#base/assert.ts";
import type { PeerProgress } from "./port.ts";

export class Progress {
  state: PeerProgress["state"] = "probe";
  /** Up to here, the follower has on disk what the leader has. */
  matchIndex = 0;
  /** The first entry of the next append. */
  nextIndex: number;
  /** The newest commit index it was sent. */
  toldCommit = 0;
  /** The newest question "do I still lead?" that it answered. */
  round = 0;
  /** The leader's tick when it was last heard from. */
  heardAt: number;
  /**
   * Send an append even if it is empty or the window is full: the answer tells whether something was lost. This sends
   * nothing again to a follower that has everything and only has a slow disk.
   */
  isPoked = false;
  /** While probing, wait for an answer or the next sign of life. */
  #isProbeSent = false;
  #snapshotIndex = 0;
  /** The last entry of each unanswered append, oldest first. */
  readonly #inFlight: number[] = [];
  readonly #inFlightMax: number;
  /** The end of the leader's log when the current round of catching up began, and when that was (thesis, §4.2.1). */
  #catchUp: { readonly throughIndex: number; readonly startedAt: number };
  /** How long the last complete round took. Null before the first. */
  catchUpTicks: number | null = null;

  constructor(options: { readonly lastIndex: number; readonly now: number; readonly inFlightMax: number }) {
    this.nextIndex = options.lastIndex + 1;
    this.heardAt = options.now;
    this.#inFlightMax = options.inFlightMax;
    this.#catchUp = { throughIndex: options.lastIndex, startedAt: options.now };
  }

  /** Whether no append may be sent now. */
  get isPaused(): boolean {
    if (this.state === "probe") return this.#isProbeSent;
    return this.state === "snapshot" || this.#inFlight.length >= this.#inFlightMax;
  }

  /** An append was sent with entries up to `lastIndex`. If that is before `nextIndex`, it was empty. */
  sent(lastIndex: number, commitIndex: number): void {
    assert(this.state !== "snapshot", "nothing is appended while a snapshot is on its way");
    this.toldCommit = Math.max(this.toldCommit, Math.min(commitIndex, lastIndex));
    this.isPoked = false;
    if (this.state === "probe") {
      this.#isProbeSent = true;
      return;
    }
    if (lastIndex < this.nextIndex) return;
    this.nextIndex = lastIndex + 1;
    this.#inFlight.push(lastIndex);
  }

  /** The follower accepted an append. Returns whether that was news. */
  accepted(
    matchIndex: number,
    leader: { readonly startIndex: number; readonly lastIndex: number; readonly now: number },
  ): boolean {
    assert(
      matchIndex <= leader.lastIndex,
      `entry ${matchIndex}, which was acknowledged, is in the leader's log`,
    );
    const isNews = matchIndex > this.matchIndex;
    if (isNews) this.matchIndex = matchIndex;
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
    while ((this.#inFlight[0] ?? Number.POSITIVE_INFINITY) <= this.matchIndex) this.#inFlight.shift();
    const isAgreed =
      this.state === "probe"
        ? matchIndex >= this.matchIndex
        : this.state === "snapshot" && isNews && matchIndex >= leader.startIndex;
    if (isAgreed) this.#become("replicate", this.matchIndex + 1);
    if (this.matchIndex >= this.#catchUp.throughIndex) {
      this.catchUpTicks = leader.now - this.#catchUp.startedAt;
      this.#catchUp = { throughIndex: leader.lastIndex, startedAt: leader.now };
    }
    return isNews;
  }

  /**
   * The follower refused the append after `previousIndex`. Its log may match up to `agreedIndex`. Returns whether that
   * was news: an answer to an old append is not.
   */
  refused(previousIndex: number, agreedIndex: number): boolean {
    const isStale =
      this.state === "replicate" ? previousIndex <= this.matchIndex : previousIndex !== this.nextIndex - 1;
    if (isStale || this.state === "snapshot") return false;
    this.#become("probe", Math.max(this.matchIndex, Math.min(agreedIndex, previousIndex - 1)) + 1);
    return true;
  }

  /** It answered a heartbeat, so it is back: try again. */
  alive(lastIndex: number): void {
    this.#isProbeSent = false;
    if (this.matchIndex < lastIndex) this.isPoked = true;
    // Counts as a round of catching up that took no time. Otherwise a slow round would count until the next write, which an idle
    // cluster may never make.
    else this.catchUpTicks = 0;
  }

  offeredSnapshot(index: number): void {
    this.#become("snapshot", index + 1);
    this.#snapshotIndex = index;
  }

  /** The snapshot was sent, or failed. The next append waits for an answer or a sign of life, whichever comes first. */
  snapshotSent(ok: boolean): void {
    if (this.state !== "snapshot") return;
    this.#become("probe", ok ? Math.max(this.matchIndex, this.#snapshotIndex) + 1 : this.matchIndex + 1);
    this.#isProbeSent = true;
  }

  /** Sending is useless while it is away. Try again when it is back. */
  waitForLife(): void {
    this.#become("probe", this.matchIndex + 1);
    this.#isProbeSent = true;
  }

  /** Messages may be lost. */
  unreachable(): void {
    if (this.state === "replicate") this.#become("probe", this.matchIndex + 1);
  }

  #become(state: PeerProgress["state"], nextIndex: number): void {
    assert(nextIndex > this.matchIndex, "entries that a follower has aren't sent again");
    this.state = state;
    this.nextIndex = nextIndex;
    this.#isProbeSent = false;
    this.#inFlight.length = 0;
    this.toldCommit = Math.min(this.toldCommit, this.matchIndex);
  }
}
