/**
 * One room at its owner, from the claim until it's unloaded. It does one thing at a time: apply what has arrived, commit,
 * then tell the gateways. If anything goes wrong, it's dropped. The gateways then open it again, and repeat the messages
 * that weren't acknowledged.
 */

import { batchesOf } from "#base/batches.ts";
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import { type Store, tablesOf, type WriteTransaction } from "#engines/store/port.ts";
import { histogram } from "#engines/telemetry/measurements.ts";
import { startTrace } from "#engines/telemetry/spans.ts";
import { toFailure, Unavailable } from "../declare/errors.ts";
import type { Log } from "../declare/log.ts";
import type { Room } from "../declare/room.ts";
import { takeStep } from "../declare/step.ts";
import { inSpan } from "../run/traced.ts";
import type { Gateway, Seat } from "./audience.ts";
import {
  addIdempotencyRecord,
  claimLease,
  idempotencyRecordsSince,
  idempotencyRetentionMs,
  isLeaseValid,
  type Lease,
  releaseLease,
} from "./leases.ts";
import type { ToGateway, ToOwner } from "./link.ts";
import { type Batch, Machine } from "./machine.ts";

/** In rooms of this size, batches are `restMs` apart. Smaller rooms don't wait. */
const largeRoomMembers = 50;
export const restMs = 250;
const batchChangesMax = 2_000;
const saveChangesMax = 500;
/** After a takeover, timers wait for the messages that gateways send again. */
export const recoveryMs = 1_000;
/** How long a room stays loaded without a connection. */
export const idleMsMax = 30_000;
/** A step that never moves its timer can't keep the node busy. */
const timerMsMin = 5;
const timerMsMax = hourMs;

const recordBatch = histogram<"room">(
  "room_commit_duration_seconds",
  "How long rooms take to save a batch, by kind of room. Their members wait for this.",
);

/** What the rooms of one owner share. */
export interface OwnerDependencies {
  readonly address: string;
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly nextId: (now: number) => string;
  /** Runs `work` when it's this room's turn to use the store. */
  queued<Result>(work: () => Promise<Result>): Promise<Result>;
  committed(): void;
  dropped(room: OwnedRoom): void;
}

class LeaseLost extends Error {}

export class OwnedRoom {
  readonly roomId: string;
  /** The gateways that have opened this room. */
  readonly gateways = new Set<Gateway>();
  /** Resolves when the current work is done. Null if there is none. */
  running: Promise<void> | null;
  readonly #dependencies: OwnerDependencies;
  readonly #room: Room;
  readonly #id: string;
  #loaded: { readonly machine: Machine; readonly lease: Lease } | null = null;
  #inbox: (readonly [Gateway, ToOwner])[] = [];
  /** The connections whose messages are being handled now. They are closed if that runs into a bug. */
  #suspects: readonly Pick<Seat, "gateway" | "connection">[] = [];
  #seq = 0;
  /** These are by the monotonic clock. */
  #restsUntil = 0;
  #timersFrom = 0;
  #usedAt = 0;
  #isLeaseInDoubt = false;
  #isDropped = false;
  #cancelTimer = () => {};

  constructor(
    dependencies: OwnerDependencies,
    room: Room,
    roomId: string,
    mayTakeFrom: (owner: string) => boolean,
  ) {
    this.#dependencies = dependencies;
    this.#room = room;
    this.roomId = roomId;
    this.#id = roomId.slice(room.name.length + 1);
    this.running = this.#run(() => dependencies.queued(() => this.#load(mayTakeFrom)));
  }

  receive(gateway: Gateway, item: ToOwner): void {
    if (item.type === "open") this.gateways.add(gateway);
    else if (!this.gateways.has(gateway)) return;
    if (item.type === "close") this.gateways.delete(gateway);
    this.#inbox.push([gateway, item]);
    this.#wake();
  }

  /** Call this when the lease's row has changed. */
  checkLease(): void {
    this.#isLeaseInDoubt = true;
    this.#wake();
  }

  /** Forgets the room, and tells its gateways. What wasn't committed never happened. */
  drop(last: ToGateway | null = this.#moved(null)): void {
    if (this.#isDropped) return;
    this.#isDropped = true;
    this.#cancelTimer();
    this.#dependencies.dropped(this);
    if (last !== null) for (const gateway of this.gateways) gateway.send(last);
  }

  #wake(): void {
    // The rest of the packet comes first, so that it shares the batch.
    this.running ??= this.#run(async () => {});
  }

  async #run(first: () => Promise<void>): Promise<void> {
    try {
      await first();
      for (let next = this.#nextWork(); next !== null; next = this.#nextWork()) await next;
      this.#setTimer();
    } catch (error) {
      this.#failed(error);
    }
    this.running = null;
  }

  async #load(mayTakeFrom: (owner: string) => boolean): Promise<void> {
    const { store, clock, address, nextId, log } = this.#dependencies;
    const { roomId } = this;
    if (this.#isDropped) return;
    const { value: claim } = await store.write(({ database }) =>
      claimLease(database, { roomId, owner: address, now: clock.now(), mayTakeFrom }),
    );
    if ("keptBy" in claim) return this.drop(this.#moved(claim.keptBy));
    const { lastOwner } = claim;
    if (lastOwner !== null && lastOwner !== address)
      log("info", "took over a room", { event: "room-taken-over", ...claim.lease, from: lastOwner });
    this.#isLeaseInDoubt = false;
    const { value } = await store.read(async (database) => ({
      isValid: await isLeaseValid(database, claim.lease),
      state: await this.#room.load(tablesOf<never>(database), this.#id, clock.now()),
      rows: await idempotencyRecordsSince(database, { roomId, since: clock.now() - idempotencyRetentionMs }),
    }));
    if (!value.isValid) throw new LeaseLost();
    if (value.state === null) {
      await store.write(({ database }) => releaseLease(database, claim.lease));
      const ending = { code: "closed", message: "This has ended." };
      return this.drop({ type: "end", room: roomId, connection: null, ending });
    }
    const savedKeys = new Map<string, number>();
    for (const { hashes, saved_at } of value.rows)
      for (const key of hashes.split(" ")) savedKeys.set(key, saved_at);
    const machine = new Machine({ room: this.#room, roomId, state: value.state, savedKeys, newId: nextId });
    this.#loaded = { machine, lease: claim.lease };
    this.#usedAt = clock.monotonic();
    this.#timersFrom = lastOwner === null ? 0 : this.#usedAt + recoveryMs;
  }

  /** Starts the next thing that needs waiting for, or returns null. */
  #nextWork(): Promise<void> | null {
    if (this.#isDropped || this.#loaded === null) return null;
    const { machine, lease } = this.#loaded;
    const { clock, queued } = this.#dependencies;
    if (this.#isLeaseInDoubt) return queued(() => this.#verify(lease));
    this.#applyInbox(machine);
    const { batch } = machine;
    if (batch.isEmpty) {
      const isIdle = this.gateways.size === 0 && clock.monotonic() >= this.#usedAt + idleMsMax;
      return isIdle ? queued(() => this.#unload(lease)) : null;
    }
    if (!batch.isUrgent && clock.monotonic() < this.#restsUntil) return null;
    const finish = () => this.#finishBatch(machine, lease);
    return batch.changes.length === 0 ? finish() : queued(finish);
  }

  #applyInbox(machine: Machine): void {
    const { clock } = this.#dependencies;
    const now = clock.now();
    let applied = 0;
    for (const [gateway, item] of this.#inbox) {
      if (machine.batch.changes.length >= batchChangesMax) break;
      this.#suspects = "connection" in item ? [{ gateway, connection: item.connection }] : [];
      machine.apply(gateway, item, now);
      applied++;
    }
    this.#suspects = [];
    this.#inbox = this.#inbox.slice(applied);
    if (applied > 0) this.#usedAt = clock.monotonic();
    if (this.#inbox.length > 0) machine.batch.isUrgent = true;
    else if (this.#msUntilTimer(machine) <= 0) {
      const wakeAt = machine.wakeAt();
      machine.wake(now);
      if (machine.wakeAt() === wakeAt) this.#timersFrom = clock.monotonic() + timerMsMin;
    }
  }

  async #finishBatch(machine: Machine, lease: Lease): Promise<void> {
    const { store, clock, committed } = this.#dependencies;
    if (this.#isDropped) return;
    // More may have arrived while this room waited for its turn.
    if (this.#inbox.length > 0) this.#applyInbox(machine);
    const now = clock.now();
    const batch = machine.takeBatch(now);
    const seq = ++this.#seq;
    this.#suspects = batch.senders;
    const deliveries = machine.audience.render(machine.state, {
      fence: lease.fence,
      seq,
      now,
      events: batch.events,
    });
    if (batch.changes.length > 0) {
      const { name } = this.#room;
      const began = clock.monotonic();
      const attributes = {
        "lyceum.room.changes": batch.changes.length,
        "lyceum.room.members": machine.audience.size,
      };
      await inSpan(startTrace(`room ${name}`, { kind: "internal", attributes }), () =>
        store.write((transaction) => this.#save(transaction, lease, batch)),
      );
      recordBatch({ room: name }, clock.monotonic() - began);
      committed();
    }
    this.#suspects = [];
    if (this.#isDropped) return;
    for (const [gateway, item] of deliveries) gateway.send(item);
    this.#restsUntil = machine.audience.size < largeRoomMembers ? 0 : clock.monotonic() + restMs;
  }

  async #save(transaction: WriteTransaction, lease: Lease, { changes, hashes }: Batch): Promise<void> {
    const { database } = transaction;
    if (!(await isLeaseValid(database, lease))) throw new LeaseLost();
    await takeStep<never, void>(transaction, this.#dependencies, async (step) => {
      for (const batch of batchesOf(changes, saveChangesMax)) await this.#room.save(step, this.#id, batch);
      const record = { room_id: this.roomId, fence: lease.fence, seq: this.#seq, saved_at: step.now };
      if (hashes.length > 0) await addIdempotencyRecord(database, { ...record, hashes: hashes.join(" ") });
    });
  }

  async #verify(lease: Lease): Promise<void> {
    this.#isLeaseInDoubt = false;
    if (!(await this.#dependencies.store.read((database) => isLeaseValid(database, lease))).value)
      this.drop();
  }

  async #unload(lease: Lease): Promise<void> {
    await this.#dependencies.store.write(({ database }) => releaseLease(database, lease));
    this.drop();
  }

  #msUntilTimer(machine: Machine): number {
    const { clock } = this.#dependencies;
    const wakeAt = machine.audience.size === 0 ? null : machine.wakeAt();
    if (wakeAt === null) return Number.POSITIVE_INFINITY;
    return Math.max(wakeAt - clock.now(), this.#timersFrom - clock.monotonic());
  }

  #setTimer(): void {
    this.#cancelTimer();
    if (this.#isDropped || this.#loaded === null) return;
    const { clock } = this.#dependencies;
    const { machine } = this.#loaded;
    const waitMs = Math.min(
      timerMsMax,
      this.#msUntilTimer(machine),
      machine.batch.isEmpty ? timerMsMax : this.#restsUntil - clock.monotonic(),
      this.gateways.size > 0 ? timerMsMax : this.#usedAt + idleMsMax - clock.monotonic(),
    );
    this.#cancelTimer = clock.after(Math.max(1, Math.ceil(waitMs)), () => this.#wake());
  }

  #failed(error: unknown): void {
    if (!(error instanceof LeaseLost || error instanceof Unavailable)) {
      this.#dependencies.log("error", "a room failed because of a bug", { room: this.roomId, err: error });
      // Closes the connections that triggered the bug. Otherwise their messages would be sent again, and fail again.
      const ending = { code: "bug", message: toFailure(error).message };
      for (const { gateway, connection } of this.#suspects)
        gateway.send({ type: "end", room: this.roomId, connection, ending });
    }
    this.drop(this.#moved(null, !(error instanceof LeaseLost)));
  }

  #moved(owner: string | null, hasFailed = false): ToGateway {
    return { type: "moved", room: this.roomId, owner, hasFailed };
  }
}
