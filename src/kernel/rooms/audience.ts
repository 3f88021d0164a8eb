/** Who is connected to a room, and what each of them has been sent. Turns the state into one update for each gateway. */
import type { Member, Room } from "../declare/room.ts";
import type { Ending, Link, Personal, ToGateway } from "./link.ts";
import type { Ack } from "./protocol.ts";

/** How much a client can have missed and still get every event. */
const keptEventsMax = 256;

export type Gateway = Link<ToGateway>;

/** One connection of a member. */
export interface Seat {
  readonly gateway: Gateway;
  readonly connection: number;
  readonly memberId: string;
  /** The last `seq` that the client had when it joined. */
  readonly after: string | null;
  isNew: boolean;
  acks: Ack[] | null;
}

interface Present {
  readonly member: Member;
  /** The oldest first. */
  readonly seats: Seat[];
  /** The personal view that was sent last, as JSON. */
  me: string;
}

export type Delivery = readonly [Gateway, ToGateway];

export class Audience {
  readonly #room: Room;
  readonly #roomId: string;
  readonly #members = new Map<string, Present>();
  readonly #seats = new Map<Gateway, Map<number, Seat>>();
  readonly #events: { readonly seq: number; readonly json: string }[] = [];
  #endings: Delivery[] = [];
  /** The `seq` of the last event that is no longer kept. */
  #droppedSeq = 0;
  #view = "";

  constructor(room: Room, roomId: string) {
    this.#room = room;
    this.#roomId = roomId;
  }

  get size(): number {
    return this.#members.size;
  }

  seatsOf(memberId: string): readonly Seat[] {
    return this.#members.get(memberId)?.seats ?? [];
  }

  seatsAt(gateway: Gateway): ReadonlyMap<number, Seat> | undefined {
    return this.#seats.get(gateway);
  }

  memberAt({ memberId }: Seat): Member | undefined {
    return this.#members.get(memberId)?.member;
  }

  add(member: Member, { gateway, connection, after }: Pick<Seat, "gateway" | "connection" | "after">): void {
    const seat: Seat = { gateway, connection, after, memberId: member.id, isNew: true, acks: null };
    // The newest connection has the latest profile.
    const { seats = [], me = "" } = this.#members.get(member.id) ?? {};
    this.#members.set(member.id, { member, seats: [...seats, seat], me });
    this.#seats.set(gateway, (this.#seats.get(gateway) ?? new Map<number, Seat>()).set(connection, seat));
  }

  /** Returns the member if this was their last connection. */
  remove(seat: Seat): Member | null {
    const seats = this.#seats.get(seat.gateway);
    const present = this.#members.get(seat.memberId);
    if (seats?.delete(seat.connection) !== true || present === undefined) return null;
    if (seats.size === 0) this.#seats.delete(seat.gateway);
    present.seats.splice(present.seats.indexOf(seat), 1);
    if (present.seats.length > 0) return null;
    this.#members.delete(seat.memberId);
    return present.member;
  }

  /** Ends a connection with the next batch. */
  end({ gateway, connection }: Pick<Seat, "gateway" | "connection">, ending: Ending): void {
    this.#endings.push([gateway, { type: "end", room: this.#roomId, connection, ending }]);
  }

  /** What to send once the batch is committed. `events` are JSON. */
  render(
    state: unknown,
    batch: { fence: number; seq: number; now: number; events: readonly string[] },
  ): Delivery[] {
    const view = JSON.stringify(this.#room.view(state) ?? null);
    const isViewChanged = view !== this.#view;
    this.#view = view;
    for (const json of batch.events) this.#events.push({ seq: batch.seq, json });
    const personal = this.#personalParts(state, batch);
    const dropped = this.#events.splice(0, Math.max(0, this.#events.length - keptEventsMax));
    this.#droppedSeq = dropped.at(-1)?.seq ?? this.#droppedSeq;

    const deliveries = this.#endings;
    this.#endings = [];
    const events = batch.events.length === 0 ? "" : `[${batch.events.join(",")}]`;
    for (const gateway of this.#seats.keys()) {
      const parts = personal.get(gateway) ?? [];
      if (!isViewChanged && events === "" && parts.length === 0) continue;
      deliveries.push([
        gateway,
        {
          type: "update",
          room: this.#roomId,
          seq: `${batch.fence}.${batch.seq}`,
          now: batch.now,
          view: isViewChanged || parts.some(({ isFirst }) => isFirst) ? view : "",
          isViewChanged,
          events,
          personal: parts,
        },
      ]);
    }
    return deliveries;
  }

  #personalParts(state: unknown, { fence, seq }: { fence: number; seq: number }): Map<Gateway, Personal[]> {
    const byGateway = new Map([...this.#seats.keys()].map((gateway) => [gateway, [] as Personal[]]));
    for (const present of this.#members.values()) {
      const me = JSON.stringify(this.#room.personalView(state, present.member) ?? null);
      const isChanged = me !== present.me;
      if (isChanged) present.me = me;
      for (const seat of present.seats) {
        if (!isChanged && !seat.isNew && seat.acks === null) continue;
        const part: Personal = {
          connection: seat.connection,
          fields: isChanged || seat.isNew ? `,"me":${me}` : "",
        };
        if (seat.acks !== null) part.acks = seat.acks;
        if (seat.isNew) {
          part.isFirst = true;
          part.fields += this.#missedEvents(seat.after ?? `${fence}.${seq - 1}`, fence);
        }
        seat.isNew = false;
        seat.acks = null;
        byGateway.get(seat.gateway)?.push(part);
      }
    }
    return byGateway;
  }

  /** The JSON fields with the events that a client hasn't seen. */
  #missedEvents(after: string, fence: number): string {
    const [knownFence, knownSeq = -1] = after.split(".").map(Number);
    if (knownFence !== fence || !(knownSeq >= this.#droppedSeq)) return ',"gap":true';
    const missed = this.#events.filter(({ seq }) => seq > knownSeq);
    return missed.length === 0 ? "" : `,"events":[${missed.map(({ json }) => json).join(",")}]`;
  }
}
