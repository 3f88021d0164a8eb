/**
 * What a gateway and an owner send each other over the bus. Packets are numbered, so both sides find out if one is lost.
 * Then the link is over, and the gateway opens its rooms again on a new one.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Clock } from "#base/clock.ts";
import type { Bus } from "#engines/bus/port.ts";
import type { Member } from "../declare/room.ts";
import type { Ack } from "./protocol.ts";

/** How often both sides send a packet, even an empty one. This is what renews an owner's leases. */
export const tickMs = 250;

/** A member's message. `receivedAt` is by the gateway's clock. */
export interface Sent {
  readonly id: string;
  readonly name: string;
  readonly data: unknown;
  readonly receivedAt: number;
  readonly roundTripMs: number;
}

/** `room` is `<name>/<id>`. A `connection` has a new number each time that it joins. */
export type ToOwner = {
  readonly room: string;
} /** Replaces what this gateway had in the room. The lease can be taken from `suspect`, who no longer answers. */ & (
  | { readonly type: "open"; readonly suspect: string | null }
  | {
      readonly type: "join";
      readonly connection: number;
      readonly member: Member;
      readonly after: string | null;
    }
  | { readonly type: "send"; readonly connection: number; readonly sent: Sent }
  | { readonly type: "leave"; readonly connection: number }
  | { readonly type: "close" }
);

/** What one connection gets in addition. `fields` is JSON, such as `,"me":{…}`. */
export interface Personal {
  readonly connection: number;
  fields: string;
  acks?: Ack[];
  /** It has just joined, so it needs the view, and has its own events in `fields`. */
  isFirst?: true;
}

/** The result of a batch, for one gateway. */
export interface Update {
  readonly type: "update";
  readonly room: string;
  readonly seq: string;
  readonly now: number;
  /** JSON. Empty unless it has changed or someone has joined. */
  readonly view: string;
  readonly isViewChanged: boolean;
  /** A JSON list, or empty. */
  readonly events: string;
  readonly personal: readonly Personal[];
}

/** Why a connection ends for good. */
export interface Ending {
  readonly code: string;
  readonly message: string;
}

export type ToGateway =
  | Update
  /** Ends one connection, or all of the gateway's connections to the room if `connection` is null. */
  | {
      readonly type: "end";
      readonly room: string;
      readonly connection: number | null;
      readonly ending: Ending;
    }
  /** Open the room again: at `owner`, or else at the usual place. After a failure, wait for a moment first. */
  | {
      readonly type: "moved";
      readonly room: string;
      readonly owner: string | null;
      readonly hasFailed: boolean;
    }
  /** The owner is shutting down. */
  | { readonly type: "stopping" };

export interface Packet<Item> {
  /** Tells the links between the same two addresses apart. */
  readonly link: number;
  /** From 1. Zero says that the sender doesn't know this link. */
  readonly number: number;
  /** By the sender's clock. */
  readonly sentAt: number;
  readonly items: readonly Item[];
}

export interface LinkEnds {
  readonly bus: Bus;
  readonly clock: Clock;
  readonly from: string;
  readonly to: string;
  readonly id: number;
}

/** One side of a link. What is sent in one turn of the event loop shares a packet. */
export class Link<Outgoing> {
  readonly ends: LinkEnds;
  /** Counted in ticks, so that a pause of this process doesn't look like silence. */
  silentTicks = 0;
  #waiting: Outgoing[] = [];
  #sent = 0;
  #received = 0;

  constructor(ends: LinkEnds) {
    this.ends = ends;
  }

  send(item: Outgoing): void {
    if (this.#waiting.push(item) === 1) void nextTurn().then(() => this.flush());
  }

  flush(): void {
    if (this.#waiting.length > 0) this.#sendPacket();
  }

  tick(): void {
    this.silentTicks++;
    this.#sendPacket();
  }

  /** Whether this is the next packet. If it isn't, the link is broken. */
  accept({ number }: Packet<unknown>): boolean {
    this.silentTicks = 0;
    return number === ++this.#received;
  }

  #sendPacket(): void {
    const { bus, clock, from, to, id } = this.ends;
    const packet: Packet<Outgoing> = {
      link: id,
      number: ++this.#sent,
      sentAt: clock.now(),
      items: this.#waiting,
    };
    this.#waiting = [];
    bus.send(from, to, packet);
  }
}

/** Returns a function that starts calling `tick` regularly. That goes on until `tick` returns false. */
export function ticker(clock: Clock, tick: () => boolean): () => void {
  let isRunning = false;
  const wait = () =>
    clock.after(tickMs, async () => {
      // Packets that arrived during a pause come first.
      await nextTurn();
      isRunning = tick();
      if (isRunning) wait();
    });
  return () => {
    if (!isRunning) wait();
    isRunning = true;
  };
}
