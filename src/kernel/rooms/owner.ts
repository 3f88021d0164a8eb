/**
 * The rooms that this node owns, in its main process. In a Raft cluster, the leader owns them all, because it does every
 * commit anyway. On PostgreSQL, a room stays with the node where it was first opened.
 */
import type { Clock } from "#base/clock.ts";
import { createIdSource } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import type { Bus } from "#engines/bus/port.ts";
import { type Changes, rowKey } from "#engines/store/changes.ts";
import type { Store } from "#engines/store/port.ts";
import type { Leadership } from "../cluster/leadership.ts";
import type { Log } from "../declare/log.ts";
import type { Room } from "../declare/room.ts";
import { Link, type Packet, type ToGateway, type ToOwner, ticker } from "./link.ts";
import { OwnedRoom, type OwnerDependencies } from "./owned-room.ts";

/** After ten seconds of silence, a gateway's members count as gone. */
const silentTicksMax = 40;
/** How many rooms use the store at the same time, so that commands always find a place in its queue. */
const storeUsersMax = { sqlite: 128, postgres: 6 };

/** Where the owner of a node listens. */
export const ownerAddress = (node: string) => `${node}/rooms`;

export interface OwnerOptions {
  readonly rooms: ReadonlyMap<string, Room>;
  readonly store: Store;
  readonly bus: Bus;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly leadership: Leadership | null;
}

class GatewayLink extends Link<ToGateway> {
  /** How far our clock is ahead of the gateway's, plus the shortest time that a packet took. */
  clockOffsetMs = Number.POSITIVE_INFINITY;
}

export class Owner {
  commits = 0;
  readonly #options: OwnerOptions;
  readonly #dependencies: OwnerDependencies;
  readonly #rooms = new Map<string, OwnedRoom>();
  /** Rooms by the key under which the store reports a change of their lease. Long ids are cut in that key, so rooms can share one. */
  readonly #byLeaseKey = new Map<string, Set<OwnedRoom>>();
  readonly #links = new Map<string, GatewayLink>();
  readonly #waitingForStore: (() => void)[] = [];
  readonly #stops: (() => void)[];
  readonly #startTicking: () => void;
  #storeUsers = 0;
  #isWatching = false;

  constructor(options: OwnerOptions) {
    const { bus, clock, random, leadership } = options;
    this.#options = options;
    this.#dependencies = {
      ...options,
      address: ownerAddress(bus.node),
      nextId: createIdSource(random),
      queued: (work) => this.#queued(work),
      committed: () => this.commits++,
      dropped: (room) => this.#forget(room),
    };
    this.#startTicking = ticker(clock, () => this.#tick());
    this.#stops = [
      bus.listen(this.#dependencies.address, (packet, from) =>
        this.#receive(packet as Packet<ToOwner>, from),
      ),
    ];
    if (leadership === null) return;
    this.#stops.push(
      leadership.onChange(() => {
        if (!leadership.isLeader) for (const room of [...this.#rooms.values()]) room.drop();
      }),
    );
  }

  get roomCount(): number {
    return this.#rooms.size;
  }

  /** Waits for the work that has begun. Returns whether there was any. */
  async finishWork(): Promise<boolean> {
    const running = [...this.#rooms.values()].flatMap((room) => room.running ?? []);
    await Promise.all(running);
    return running.length > 0;
  }

  /** Lets other nodes take the rooms without waiting for a timeout. */
  async close(): Promise<void> {
    for (const stop of this.#stops) stop();
    const finished = this.finishWork();
    for (const room of [...this.#rooms.values()]) room.drop(null);
    await finished;
    for (const link of this.#links.values()) {
      link.send({ type: "stopping" });
      link.flush();
    }
    this.#links.clear();
  }

  #receive(packet: Packet<ToOwner>, from: string): void {
    const { bus, clock } = this.#options;
    const ends = { bus, clock, from: this.#dependencies.address, to: from, id: packet.link };
    if (packet.number === 1) {
      this.#dropLink(from);
      this.#links.set(from, new GatewayLink(ends));
      this.#startTicking();
    }
    const link = this.#links.get(from);
    if (link?.ends.id !== packet.link || !link.accept(packet)) {
      if (link?.ends.id === packet.link) this.#dropLink(from);
      bus.send(ends.from, from, { ...packet, number: 0, items: [] });
      return;
    }
    // The offset is the smallest one seen, but it may grow slowly, because clocks drift and get set.
    link.clockOffsetMs = Math.min(
      link.clockOffsetMs + (packet.items.length === 0 ? 1 : 0),
      clock.now() - packet.sentAt,
    );
    for (const item of packet.items) {
      const room = this.#rooms.get(item.room) ?? (item.type === "open" ? this.#open(link, item) : undefined);
      if (item.type !== "send") room?.receive(link, item);
      else {
        const receivedAt = Math.min(clock.now(), item.sent.receivedAt + link.clockOffsetMs);
        room?.receive(link, { ...item, sent: { ...item.sent, receivedAt } });
      }
    }
  }

  #open(link: GatewayLink, { room: roomId, suspect }: ToOwner & { type: "open" }): OwnedRoom | undefined {
    const { rooms, store, leadership } = this.#options;
    const declared = rooms.get(roomId.slice(0, roomId.indexOf("/")));
    if (declared === undefined || leadership?.isLeader === false) {
      link.send({ type: "moved", room: roomId, owner: null, hasFailed: true });
      return undefined;
    }
    // We only watch the store once the first room opens, so that nodes without rooms don't pay for it.
    if (!this.#isWatching) this.#stops.push(store.onChange((changes) => this.#changed(changes)));
    this.#isWatching = true;
    const room = new OwnedRoom(
      this.#dependencies,
      declared,
      roomId,
      (owner) => leadership !== null || owner === suspect,
    );
    this.#rooms.set(roomId, room);
    this.#byLeaseKey.set(
      leaseKey(room),
      (this.#byLeaseKey.get(leaseKey(room)) ?? new Set<OwnedRoom>()).add(room),
    );
    return room;
  }

  #forget(room: OwnedRoom): void {
    this.#rooms.delete(room.roomId);
    const sharing = this.#byLeaseKey.get(leaseKey(room));
    sharing?.delete(room);
    if (sharing?.size === 0) this.#byLeaseKey.delete(leaseKey(room));
  }

  #changed(changes: Changes): void {
    if (changes !== null && !changes.includes("room_leases")) return;
    for (const key of changes ?? this.#byLeaseKey.keys())
      for (const room of this.#byLeaseKey.get(key) ?? []) room.checkLease();
  }

  #tick(): boolean {
    for (const [address, link] of this.#links) {
      if (link.silentTicks < silentTicksMax) link.tick();
      else this.#dropLink(address);
    }
    return this.#links.size > 0;
  }

  #dropLink(address: string): void {
    const link = this.#links.get(address);
    if (link === undefined) return;
    this.#links.delete(address);
    for (const room of this.#rooms.values()) room.receive(link, { type: "close", room: room.roomId });
  }

  async #queued<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#storeUsers < storeUsersMax[this.#options.store.engine]) this.#storeUsers++;
    else await new Promise<void>((resolve) => this.#waitingForStore.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.#waitingForStore.shift();
      if (next === undefined) this.#storeUsers--;
      else next();
    }
  }
}

const leaseKey = ({ roomId }: OwnedRoom) => rowKey("room_leases", "room_id", roomId);
