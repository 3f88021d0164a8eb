/**
 * Sends snapshots between members. The leader sends one to a member that needs trimmed entries. The member receives and
 * checks it, and continues with it as the next generation of its database, without a restart. Reads wait during the
 * replacement, so none sees a mixture.
 */

import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { JsonValue } from "#base/json.ts";
import type { NodeId } from "#raft/configuration.ts";
import type { SnapshotId, SnapshotOffer } from "#raft/message.ts";
import { NotLeader, Unavailable } from "../../../errors.ts";
import type { RaftDisk } from "../../log/disk-port.ts";
import type { Group } from "../../replica/group.ts";
import type { Retention } from "../../replica/retention.ts";
import { SnapshotInbox } from "../../replica/snapshot-inbox.ts";
import { SnapshotShelf } from "../../replica/snapshot-shelf.ts";
import type { SnapshotFile, Transport, TransportHandler } from "../../replica/transport.ts";
import type { FolderPaths } from "../folder.ts";
import type { Generation } from "../generation.ts";
import type { Readers } from "../readers.ts";
import type { Report } from "../report.ts";
import type { Writer } from "../writer.ts";
import { installGeneration, removeStaleGenerations } from "./snapshot-install.ts";
import type { SnapshotWorker } from "./snapshot-tasks.ts";

export interface TransfersOptions {
  readonly folder: string;
  readonly selfId: NodeId;
  readonly storeId: string;
  readonly disk: RaftDisk;
  readonly worker: SnapshotWorker;
  readonly transport: Transport | null;
  readonly clock: Clock;
  readonly report: Report;
  readonly retention: Retention;
  readonly writer: Writer;
  readonly readers: Readers;
  readonly group: () => Group;
  readonly openGeneration: (paths: FolderPaths) => Generation;
  /** This node wants a new state for itself, although its log does not need one. */
  readonly isRebuilding: () => boolean;
  readonly onInstalled: (snapshot: SnapshotId) => void;
}

/** How long to wait after a failed transfer. */
const retryMs = 1_000;

export class Transfers implements Pick<TransportHandler, "snapshotOffset" | "receiveSnapshot"> {
  readonly #options: TransfersOptions;
  readonly #shelf: SnapshotShelf;
  readonly #inbox: SnapshotInbox;
  readonly #sendingTo = new Map<NodeId, Promise<boolean>>();
  /** Counts transfers to this node. A new one stops the one before. */
  #received = 0;
  /** A complete snapshot is here, and the core is about to decide whether to install it. */
  #takingOver: Promise<void> | null = null;
  readonly #ended = Promise.withResolvers<void>();
  #closing = false;
  /** For the metrics page. */
  readonly counts = { sent: 0, failed: 0, taken: 0, installed: 0 };

  constructor(options: TransfersOptions) {
    this.#options = options;
    const { folder, storeId, worker, clock } = options;
    this.#shelf = new SnapshotShelf({ folder, worker, clock });
    this.#inbox = new SnapshotInbox({ folder, storeId, worker });
  }

  /** The last snapshot that this node took. */
  get newest(): SnapshotShelf["newest"] {
    return this.#shelf.newest;
  }

  /** Deletes what an earlier run has left of a transfer, if it is no longer needed. */
  tidy(): void {
    if (!this.#options.isRebuilding()) this.#inbox.forgetThrough(this.#options.writer.position);
  }

  /** The core needs a snapshot for one of its followers. */
  send(offer: SnapshotOffer): void {
    if (this.#sendingTo.has(offer.to) || this.#closing) return;
    void this.sendNow(offer).then((ok) => this.#options.group().snapshotSent(offer.to, ok));
  }

  /** Sends a snapshot of `offer.snapshot.index` or later. Returns whether it arrived. Never rejects. */
  sendNow(offer: SnapshotOffer): Promise<boolean> {
    const underway = this.#sendingTo.get(offer.to);
    if (underway !== undefined) return underway;
    const sending = this.#send(offer).finally(() => this.#sendingTo.delete(offer.to));
    this.#sendingTo.set(offer.to, sending);
    return sending;
  }

  /** A member asks for a snapshot on its own. Answers once the member has one. */
  async answerRequest(body: JsonValue, to: NodeId): Promise<null> {
    const { group, disk, selfId } = this.#options;
    const { status, leadership } = group();
    if (!leadership.isLeader) throw new NotLeader(leadership.leaderId);
    const { from } = (body ?? {}) as { from?: unknown };
    const { index, term } = disk.start;
    const isThere = await this.sendNow({
      type: "snapshot-offer",
      from: selfId,
      to,
      term: status.term,
      snapshot: {
        index: Math.max(index, typeof from === "number" ? from : 0),
        term,
        configuration: { index: 0, members: status.configuration.members },
      },
    });
    if (!isThere) throw new Unavailable("the snapshot didn't arrive");
    return null;
  }

  snapshotOffset(snapshot: Parameters<TransportHandler["snapshotOffset"]>[0]): Promise<number> {
    return Promise.resolve(this.#inbox.offsetOf(snapshot));
  }

  async receiveSnapshot(
    offer: SnapshotOffer,
    file: { readonly bytes: number; readonly sha256: string },
    offset: number,
    source: AsyncIterable<Uint8Array>,
  ): Promise<void> {
    // Everything received before must be in its place before anything else arrives.
    const turn = ++this.#received;
    while (this.#takingOver !== null) await this.#takingOver;
    await this.#inbox.receive({ id: offer.snapshot, ...file }, offset, source);
    if (turn !== this.#received) throw new Unavailable("another snapshot took its place");
    this.#takingOver = this.#takeOver(offer).finally(() => {
      this.#takingOver = null;
    });
    await this.#takingOver;
  }

  /** Installs the snapshot that was received. */
  install(snapshot: SnapshotId): Promise<void> {
    return this.#options.writer.runAlone(() => this.#exchange(snapshot));
  }

  async close(): Promise<void> {
    this.#closing = true;
    this.#ended.resolve();
    await Promise.allSettled([...this.#sendingTo.values(), this.#takingOver]);
    await this.#shelf.idle();
  }

  async #takeOver(offer: SnapshotOffer): Promise<void> {
    const { group, isRebuilding, disk } = this.#options;
    const { snapshot } = offer;
    await group().snapshotReceived(offer);
    const isLeft = this.#inbox.checkedFile(snapshot) !== null;
    // In a rebuild, the core ignores the snapshot, because the log is correct and continues after it. Only the database is wrong,
    // so install the snapshot anyway.
    const fits = snapshot.index <= group().commitIndex && disk.termAt(snapshot.index) === snapshot.term;
    if (isLeft && fits && isRebuilding()) await this.install(snapshot);
    if (isLeft) this.#inbox.discard();
  }

  async #send(offer: SnapshotOffer): Promise<boolean> {
    const { transport, clock, report, retention, writer } = this.#options;
    if (transport === null || this.#closing) return false;
    // The entries after the snapshot must still exist when it has arrived.
    const unpin = retention.pin(Math.min(writer.position, this.#shelf.newest?.id.index ?? writer.position));
    try {
      const file = await this.#fileFor(offer.snapshot.index);
      await transport.sendSnapshot({ ...offer, snapshot: file.id }, file);
      this.counts.sent++;
      return true;
    } catch (error) {
      this.counts.failed++;
      report({
        level: "warn",
        event: "snapshot-not-sent",
        message: `Couldn't send a snapshot to node ${offer.to}: ${error instanceof Error ? error.message : String(error)}`,
        facts: { to: offer.to },
      });
      const pause = new Promise<void>((resolve) => clock.after(retryMs, resolve));
      await Promise.race([pause, this.#ended.promise]);
      return false;
    } finally {
      unpin();
    }
  }

  /** The existing snapshot if the log continues where it ends, otherwise a new one. */
  async #fileFor(index: number): Promise<SnapshotFile> {
    const { disk, writer } = this.#options;
    const at = this.#shelf.newest?.id.index ?? -1;
    if (at < index || at < disk.start.index) {
      await this.#shelf.take(writer.generation.paths.database);
      this.counts.taken++;
    }
    return present(this.#shelf.file(), "a snapshot was taken");
  }

  async #exchange(snapshot: SnapshotId): Promise<void> {
    const { folder, writer, readers, openGeneration, report, onInstalled } = this.#options;
    const file = present(this.#inbox.checkedFile(snapshot), "the snapshot was received");
    const old = writer.generation;
    await readers.hold();
    try {
      const paths = await installGeneration({ folder, file, id: snapshot });
      writer.adopt(openGeneration(paths));
    } finally {
      readers.release(writer.generation.paths.database);
      // Clear the inbox either way: the snapshot's file has been moved into place, or it has to be sent again.
      this.#inbox.discard();
    }
    await old.close();
    removeStaleGenerations(folder);
    this.counts.installed++;
    report({
      level: "info",
      event: "snapshot-installed",
      message: `Copied the data of another node, at entry ${snapshot.index}.`,
      facts: { index: snapshot.index, term: snapshot.term },
    });
    onInstalled(snapshot);
  }
}
