/** A loaded room. It turns what gateways send into inputs of the step, and collects the effects in a batch. */

import { hash } from "node:crypto";
import { z } from "zod";
import { assert, present } from "#base/assert.ts";
import { mutedMessage } from "../access/posting.ts";
import { Refusal } from "../declare/errors.ts";
import { parseInput } from "../declare/problems.ts";
import type { Member, MessageSpec, Room, RoomContext } from "../declare/room.ts";
import { Audience, type Gateway, type Seat } from "./audience.ts";
import { idempotencyRetentionMs } from "./leases.ts";
import type { Ending, Sent, ToOwner } from "./link.ts";
import type { Ack } from "./protocol.ts";
import { Shares } from "./shares.ts";

/** The most connections that one member can have. A further one closes the oldest, which may be left over from a phone that slept. */
export const memberConnectionsMax = 8;
const membersMax = 50_000;

type Input = Parameters<Room["step"]>[1];

/** What has happened since the last commit. */
export class Batch {
  readonly changes: unknown[] = [];
  /** JSON. */
  readonly events: string[] = [];
  /** The hashes of the messages that saved something. */
  readonly hashes: string[] = [];
  readonly senders: Seat[] = [];
  isEmpty = true;
  isUrgent = false;
}

export interface MachineOptions {
  readonly room: Room;
  readonly roomId: string;
  readonly state: unknown;
  /** When each message was saved, by its hash, oldest first. */
  readonly savedKeys: Map<string, number>;
  readonly newId: (now: number) => string;
}

export class Machine {
  readonly audience: Audience;
  readonly state: unknown;
  batch = new Batch();
  readonly #options: MachineOptions;
  readonly #shares = new Shares();

  constructor(options: MachineOptions) {
    this.#options = options;
    this.state = options.state;
    this.audience = new Audience(options.room, options.roomId);
  }

  /** Throws if the step has a bug. The state can't be trusted after that. */
  apply(gateway: Gateway, item: ToOwner, now: number): void {
    const seats = this.audience.seatsAt(gateway);
    if (item.type === "join") this.#join(gateway, item, now);
    else if (item.type === "open" || item.type === "close")
      for (const seat of [...(seats?.values() ?? [])]) this.#remove(seat, now);
    else {
      const seat = seats?.get(item.connection);
      if (seat === undefined) return;
      if (item.type === "leave") this.#remove(seat, now);
      else this.#acknowledge(seat, this.#receive(seat, item.sent, now));
    }
  }

  wakeAt(): number | null {
    return this.#options.room.wakeAt?.(this.state) ?? null;
  }

  wake(now: number): void {
    this.batch.isUrgent = true;
    this.#step({ type: "timer" }, now);
  }

  /** Starts a new batch, and returns the last one. */
  takeBatch(now: number): Batch {
    const { batch } = this;
    const { savedKeys } = this.#options;
    this.batch = new Batch();
    this.#shares.prune(now);
    for (const [key, savedAt] of savedKeys) {
      if (savedAt >= now - idempotencyRetentionMs) break;
      savedKeys.delete(key);
    }
    return batch;
  }

  #join(gateway: Gateway, { connection, member, after }: ToOwner & { type: "join" }, now: number): void {
    this.batch.isEmpty = false;
    const others = this.audience.seatsOf(member.id);
    const [oldest] = others;
    const refusal = oldest === undefined ? this.#admit(member, now) : null;
    if (refusal !== null) {
      this.#shares.leave(member, now);
      this.audience.end({ gateway, connection }, refusal);
      return;
    }
    this.audience.add(member, { gateway, connection, after });
    if (oldest === undefined || others.length < memberConnectionsMax) return;
    this.audience.end(oldest, { code: "replaced", message: "You have this open in too many tabs." });
    this.#remove(oldest, now);
  }

  #admit(member: Member, now: number): Ending | null {
    if (this.audience.size >= membersMax)
      return { code: "full", message: "There is no room for more people." };
    return refusalIn(() => {
      this.#shares.arrive(member, now, this.#options.room.hasJoined?.(this.state, member.id) ?? false);
      this.#step({ type: "connected", member }, now);
    });
  }

  #remove(seat: Seat, now: number): void {
    const member = this.audience.remove(seat);
    if (member === null) return;
    this.#shares.leave(member, now);
    this.#step({ type: "disconnected", member }, now);
  }

  #receive(seat: Seat, { id, name, data, receivedAt, roundTripMs }: Sent, now: number): Ack {
    const { room, savedKeys } = this.#options;
    const spec = Object.hasOwn(room.messages, name) ? room.messages[name] : undefined;
    if (spec === undefined) return { id, code: "invalid_input", message: "This room has no such message." };
    const key = hash("sha1", `${seat.memberId} ${id}`, "base64url").slice(0, 16);
    if (savedKeys.has(key)) return { id };
    const { changes, hashes, senders } = this.batch;
    const changeCount = changes.length;
    const member = present(this.audience.memberAt(seat), "a seat has a member");
    const refusal = refusalIn(() => {
      this.#shares.countMessage(member.id, receivedAt, spec.isPost);
      if (member.isMuted && spec.whileMuted !== "open") throw new Refusal("muted", mutedMessage);
      const parsed = parseInput(wrapped(spec), { data }).data;
      if (member.isClosedBook && !room.closedBookPart?.messages.includes(name))
        throw new Refusal("closed_book", "This is paused while you have closed-book work open.");
      this.#step({ type: name, member, data: parsed, receivedAt, roundTripMs } as Input, now);
    });
    if (changes.length > changeCount) {
      assert(
        spec.durable && refusal === null,
        `${name} saves, so it must be durable, and refuse before that`,
      );
      savedKeys.set(key, now);
      hashes.push(key);
      senders.push(seat);
      this.#shares.seat(member);
    }
    return { id, ...refusal };
  }

  #acknowledge(seat: Seat, ack: Ack): void {
    this.batch.isEmpty = false;
    seat.acks ??= [];
    seat.acks.push(ack);
  }

  #step(input: Input, now: number): void {
    const { batch } = this;
    const kicks: { readonly memberId: string; readonly ending: Ending }[] = [];
    const context: RoomContext<unknown, unknown> = {
      now,
      newId: () => this.#options.newId(now),
      save: (change) => batch.changes.push(change),
      broadcast: (event) => batch.events.push(JSON.stringify(event)),
      kick: (memberId, code, message) => kicks.push({ memberId, ending: { code, message } }),
      flush() {
        batch.isUrgent = true;
      },
    };
    batch.isEmpty = false;
    this.#options.room.step(this.state, input, context);
    for (const { memberId, ending } of kicks)
      for (const seat of [...this.audience.seatsOf(memberId)]) {
        this.audience.end(seat, ending);
        this.#remove(seat, now);
      }
  }
}

/** Runs `work`, and returns its refusal or null. Other errors are thrown. */
function refusalIn(work: () => void): Ending | null {
  try {
    work();
    return null;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { code: error.code, message: error.message };
  }
}

const wrappers = new WeakMap<MessageSpec, z.ZodObject<{ data: z.ZodType }>>();

/** `parseInput` takes objects, and a message's data can be anything. */
function wrapped(spec: MessageSpec): z.ZodObject<{ data: z.ZodType }> {
  const wrapper = wrappers.get(spec) ?? z.object({ data: spec.data });
  wrappers.set(spec, wrapper);
  return wrapper;
}
