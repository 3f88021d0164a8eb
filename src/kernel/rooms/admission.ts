/** Decides who is connecting, and to which room: a person by the room's policy, or a guest by a code or a token. */

import { uuidv4 } from "#base/ids.ts";
import { networkOf } from "#base/net/network.ts";
import type { Random } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { Bus } from "#engines/bus/port.ts";
import { closedMessage, schoolClosed } from "../access/restored-copy.ts";
import { Refusal } from "../declare/errors.ts";
import type { Member, Room } from "../declare/room.ts";
import type { TokenSealer } from "../declare/services.ts";
import { refuseIfUpdating } from "../run/during-update.ts";
import { Codes } from "./codes.ts";
import { Guesses } from "./guesses.ts";
import type { RoomRequest } from "./protocol.ts";
import { Rights, type RightsDependencies, type RightsListener } from "./rights.ts";

/** No other part of Lyceum opens tokens with this purpose. */
const guestPurpose = "room-guest";
export const guestTokenLifetimeMs = dayMs;

/** What the transport knows about a client. */
export interface Visitor {
  /** The token of a session or a program, if it has one. */
  readonly session: string | null;
  readonly address: string;
}

export interface Admitted {
  readonly id: string;
  readonly member: Member;
  /** For guests. */
  readonly token: string | null;
  /** Stops watching their rights. */
  readonly release?: () => void;
}

export interface AdmissionDependencies extends RightsDependencies {
  readonly bus: Bus;
  readonly tokens: TokenSealer;
  readonly random: Random;
}

type Hello = Extract<RoomRequest, { type: "hello" }>;

export class Admission {
  readonly #rights: Rights;
  readonly #dependencies: AdmissionDependencies;
  readonly #rooms: ReadonlyMap<string, Room>;
  readonly #guesses: Guesses;
  readonly #codes: Codes;

  constructor(dependencies: AdmissionDependencies, rooms: ReadonlyMap<string, Room>) {
    this.#dependencies = dependencies;
    this.#rooms = rooms;
    this.#rights = new Rights(dependencies);
    this.#guesses = new Guesses(dependencies);
    this.#codes = new Codes(dependencies);
  }

  /** Throws like a call. `listener` is called if a person's rights change later. */
  async admit(
    hello: Hello,
    visitor: Visitor,
    listener: RightsListener,
  ): Promise<Admitted & { readonly room: Room }> {
    const room = this.#rooms.get(hello.room);
    if (room === undefined) throw new Refusal("not_found", "There is no room with this name.");
    try {
      const admitted = { ...(await this.#admit(room, hello, visitor, listener)), room };
      if (admitted.token === null) return admitted;
      const member = { ...admitted.member, network: networkOf(visitor.address) };
      return { ...admitted, member, release: await this.#rights.watchGuest(room, admitted.id, listener) };
    } catch (error) {
      return refuseIfUpdating(this.#dependencies, error);
    }
  }

  close(): Promise<void> {
    this.#guesses.close();
    this.#codes.close();
    return this.#rights.close();
  }

  async #admit(
    room: Room,
    { token, id, code }: Hello,
    { session, address }: Visitor,
    listener: RightsListener,
  ): Promise<Admitted> {
    const guest = token === undefined ? null : await this.#returningGuest(room, token);
    if (guest !== null && code === undefined && (id ?? guest.id) === guest.id) return guest;

    const found = code === undefined ? null : await this.#codes.find(room, code);
    // A code can end before its room does, and be used again for another one.
    if (guest !== null && found?.id === guest.id) return guest;
    if (code !== undefined) {
      this.#guesses.count(address, found === null ? null : `${room.name}/${found.id}`);
      if (found === null && guest !== null) return guest;
      if (found === null) throw new Refusal("wrong_code", "That code doesn't work. Check it and try again.");
    }

    const allowsGuests = found?.allowsGuests === true;
    if (allowsGuests && session === null) return this.#newGuest(room, found.id);
    const wantedId = found?.id ?? id;
    if (wantedId === undefined && token === undefined)
      throw new Refusal("invalid_input", "Name the room with a token, an id or a code.");
    if (session === null || wantedId === undefined) throw new Refusal("unauthenticated", "Sign in first.");
    try {
      const person = await this.#rights.watch({ room, id: wantedId, session, listener });
      this.#guesses.know(address, `${room.name}/${wantedId}`);
      return { ...person, id: wantedId, token: null };
    } catch (error) {
      if (!allowsGuests || !(error instanceof Refusal) || error.kind === "rate_limited") throw error;
      if (error.code === "closed_book") throw error;
      return this.#newGuest(room, wantedId);
    }
  }

  async #returningGuest(room: Room, token: string): Promise<Admitted | null> {
    const { tokens, clock } = this.#dependencies;
    const claims = await tokens.open(guestPurpose, token, clock.now());
    if (claims?.room !== room.name) return null;
    this.#demandOpen();
    return { id: String(claims.id), member: { id: String(claims.guestId), profile: null }, token };
  }

  async #newGuest(room: Room, id: string): Promise<Admitted> {
    const { tokens, clock, random } = this.#dependencies;
    this.#demandOpen();
    const guestId = uuidv4(random.bytes(16));
    const expiresAt = clock.now() + guestTokenLifetimeMs;
    const token = await tokens.seal(guestPurpose, { room: room.name, id, guestId }, expiresAt);
    return { id, member: { id: guestId, profile: null }, token };
  }

  #demandOpen(): void {
    if (this.#dependencies.restoredCopy.closedSince() !== null)
      throw new Refusal(schoolClosed, closedMessage);
  }
}
