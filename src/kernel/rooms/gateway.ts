/**
 * The rooms that this process has clients in. It finds their owners, passes messages on, and keeps each one until it's
 * acknowledged. So clients stay connected when an owner dies, and their messages keep the time at which they arrived.
 */

import type { Clock } from "#base/clock.ts";
import { type Bus, nodeOf } from "#engines/bus/port.ts";
import type { Translate } from "#engines/translations/translations.ts";
import type { Leadership } from "../cluster/leadership.ts";
import { Refusal, Unavailable } from "../declare/errors.ts";
import type { Member } from "../declare/room.ts";
import { Link, type Packet, type Sent, type ToGateway, type ToOwner, ticker, type Update } from "./link.ts";
import { ownerAddress } from "./owner.ts";

/** On PostgreSQL, another node's rooms are taken over after this much silence. */
const takeoverTicks = 6;
/** No one could take over from the leader, or from our own main process, so we wait longer for those. */
const silentTicksMax = 20;
/** If a room finds no owner for this long, its clients try another node. */
const ownerlessTicksMax = 20;

/** A client that was admitted. */
export interface Attendee {
  readonly roomId: string;
  readonly member: Member;
  /** Puts a refusal into the client's language. */
  readonly translate: Translate;
  /** Messages without an acknowledgement, by id. */
  readonly pending: Map<string, Sent>;
  /** The last `seq` that it got. */
  after: string | null;
  /**
   * The gateway sets `number` and `isJoined`: the connection's number at the owner, and whether it has had its first update from
   * there.
   */
  number: number;
  isJoined: boolean;
  /** Sends `shared` and `personal` as one message. `shared` is the same for many clients. */
  send(shared: string, personal: string): void;
  failed(error: unknown): void;
}

interface OpenRoom {
  readonly roomId: string;
  attendees: Map<number, Attendee>;
  /** Null while it waits for an owner. */
  link: OwnerLink | null;
  ownerlessTicks: number;
}

class OwnerLink extends Link<ToOwner> {
  readonly rooms = new Set<OpenRoom>();
}

export interface GatewayOptions {
  readonly bus: Bus;
  readonly clock: Clock;
  readonly leadership: Leadership | null;
}

export class Gateway {
  readonly #options: GatewayOptions;
  readonly #address: string;
  readonly #rooms = new Map<string, OpenRoom>();
  readonly #links = new Map<string, OwnerLink>();
  readonly #ownerless = new Set<OpenRoom>();
  readonly #stops: (() => void)[];
  readonly #startTicking: () => void;
  #lastNumber = 0;

  constructor(options: GatewayOptions) {
    const { bus, clock, leadership } = options;
    this.#options = options;
    this.#address = `${bus.node}/gateway-${bus.process}`;
    this.#startTicking = ticker(clock, () => this.#tick());
    this.#stops = [
      bus.listen(this.#address, (packet, from) => this.#receive(packet as Packet<ToGateway>, from)),
    ];
    if (leadership !== null) this.#stops.push(leadership.onChange(() => this.#followLeader()));
  }

  join(attendee: Attendee): void {
    const { roomId } = attendee;
    let room = this.#rooms.get(roomId);
    if (room === undefined) {
      room = { roomId, attendees: new Map(), link: null, ownerlessTicks: 0 };
      this.#rooms.set(roomId, room);
      this.#open(room);
    }
    this.#seat(room, attendee);
  }

  /** Tells the owner that the attendee has another profile. */
  rejoin(attendee: Attendee): void {
    const { roomId, number } = attendee;
    const room = this.#rooms.get(roomId);
    if (room?.attendees.delete(number) !== true) return;
    room.link?.send({ type: "leave", room: roomId, connection: number });
    this.#seat(room, attendee);
  }

  send({ roomId, number }: Attendee, sent: Sent): void {
    this.#rooms.get(roomId)?.link?.send({ type: "send", room: roomId, connection: number, sent });
  }

  leave({ roomId, number }: Attendee): void {
    const room = this.#rooms.get(roomId);
    if (room?.attendees.delete(number) !== true) return;
    room.link?.send({ type: "leave", room: roomId, connection: number });
    if (room.attendees.size > 0) return;
    this.#detach(room);
    this.#rooms.delete(roomId);
  }

  close(): void {
    for (const stop of this.#stops) stop();
    for (const link of this.#links.values()) link.flush();
    this.#links.clear();
    this.#ownerless.clear();
    this.#rooms.clear();
  }

  /** Where rooms are opened first. Null while there is no leader. */
  #usualOwner(): string | null {
    const { bus, leadership } = this.#options;
    if (leadership === null || leadership.isLeader) return ownerAddress(bus.node);
    const { leaderId, selfId } = leadership;
    return leaderId === null || leaderId === selfId ? null : ownerAddress(leaderId);
  }

  /** Opens the room at `owner`, with everyone who is in it and all that they still wait for. */
  #open(room: OpenRoom, owner = this.#usualOwner(), suspect: string | null = null): void {
    this.#detach(room);
    this.#startTicking();
    if (owner === null) {
      this.#ownerless.add(room);
      return;
    }
    const { bus, clock } = this.#options;
    const ends = { bus, clock, from: this.#address, to: owner, id: ++this.#lastNumber };
    room.link = this.#links.get(owner) ?? new OwnerLink(ends);
    this.#links.set(owner, room.link);
    room.link.rooms.add(room);
    room.link.send({ type: "open", room: room.roomId, suspect });
    const attendees = [...room.attendees.values()];
    room.attendees = new Map();
    for (const attendee of attendees) this.#seat(room, attendee);
  }

  #detach(room: OpenRoom): void {
    room.link?.send({ type: "close", room: room.roomId });
    room.link?.rooms.delete(room);
    room.link = null;
    this.#ownerless.delete(room);
  }

  #seat(room: OpenRoom, attendee: Attendee): void {
    const { member, after, pending } = attendee;
    attendee.number = ++this.#lastNumber;
    attendee.isJoined = false;
    room.attendees.set(attendee.number, attendee);
    room.link?.send({ type: "join", room: room.roomId, connection: attendee.number, member, after });
    for (const sent of pending.values()) this.send(attendee, sent);
  }

  #receive(packet: Packet<ToGateway>, from: string): void {
    const link = this.#links.get(from);
    if (link?.ends.id !== packet.link) return;
    if (!link.accept(packet)) {
      this.#replace(link, null);
      return;
    }
    for (const item of packet.items) {
      const room = item.type === "stopping" ? undefined : this.#rooms.get(item.room);
      if (item.type === "stopping") this.#replace(link, from);
      else if (room?.link !== link) continue;
      else if (item.type === "update") deliver(room, item);
      else if (item.type === "moved")
        this.#open(room, item.hasFailed ? null : (item.owner ?? this.#usualOwner()));
      else {
        const { connection, ending } = item;
        const ended = connection === null ? [...room.attendees.values()] : [room.attendees.get(connection)];
        for (const attendee of ended) attendee?.failed(new Refusal(ending.code, ending.message));
      }
    }
  }

  /** Opens the link's rooms again. */
  #replace(link: OwnerLink, suspect: string | null): void {
    const rooms = [...link.rooms];
    for (const room of rooms) this.#detach(room);
    link.flush();
    this.#links.delete(link.ends.to);
    for (const room of rooms) this.#open(room, this.#usualOwner(), suspect);
  }

  #followLeader(): void {
    const owner = this.#usualOwner();
    for (const [address, link] of [...this.#links]) if (address !== owner) this.#replace(link, null);
    for (const room of [...this.#ownerless]) this.#open(room);
  }

  #tick(): boolean {
    const { bus, leadership } = this.#options;
    for (const room of [...this.#ownerless]) {
      if (++room.ownerlessTicks <= ownerlessTicksMax) this.#open(room);
      else
        for (const attendee of [...room.attendees.values()])
          attendee.failed(new Unavailable("This node can't reach the room. Use another one."));
    }
    for (const [address, link] of [...this.#links]) {
      const canTakeOver = leadership === null && nodeOf(address) !== bus.node;
      if (link.rooms.size === 0) this.#links.delete(address);
      else if (link.silentTicks < (canTakeOver ? takeoverTicks : silentTicksMax)) link.tick();
      else this.#replace(link, address);
    }
    return this.#links.size + this.#ownerless.size > 0;
  }
}

/** Sends each client one message: the part that all share, then its own. */
function deliver(room: OpenRoom, { seq, now, view, isViewChanged, events, personal }: Update): void {
  room.ownerlessTicks = 0;
  const head = `{"type":"update","seq":"${seq}","now":${now}`;
  const first = `${head},"view":${view}`;
  const shared = (isViewChanged ? first : head) + (events === "" ? "" : `,"events":${events}`);
  for (const { connection, fields, acks, isFirst } of personal) {
    const attendee = room.attendees.get(connection);
    if (attendee === undefined) continue;
    attendee.isJoined = true;
    attendee.after = seq;
    for (const { id } of acks ?? []) attendee.pending.delete(id);
    const translated = acks?.map((ack) =>
      ack.message ? { ...ack, message: attendee.translate(ack.message) } : ack,
    );
    const ending = translated === undefined ? "}" : `,"acks":${JSON.stringify(translated)}}`;
    attendee.send(isFirst ? first : shared, fields + ending);
  }
  if (shared === head) return;
  for (const attendee of room.attendees.values()) {
    if (!attendee.isJoined || attendee.after === seq) continue;
    attendee.after = seq;
    attendee.send(shared, "}");
  }
}
