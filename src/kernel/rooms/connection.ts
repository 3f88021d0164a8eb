/** One client's connection to a room, whatever carries it. */

import type { Clock } from "#base/clock.ts";
import { takeToken } from "#base/token-bucket.ts";
import { type Translate, translator } from "#engines/translations/translations.ts";
import type { Language } from "#shared/languages.ts";
import { Refusal, toFailure } from "../declare/errors.ts";
import type { Log } from "../declare/log.ts";
import type { Member, Room } from "../declare/room.ts";
import type { Admission, Visitor } from "./admission.ts";
import type { Attendee, Gateway } from "./gateway.ts";
import type { Sent } from "./link.ts";
import type { Outbox, RoomWire } from "./outbox.ts";
import { type RoomMessage, RoomRequest } from "./protocol.ts";
import type { RightsListener } from "./rights.ts";
import { requestRate, tooFast } from "./shares.ts";

const pendingMax = 32;
const roundTripMsMax = 1_000;
/** The shortest of this many round trips counts, because a busy device or node can only make them longer. */
const roundTripSamples = 4;
const helloMsMax = 5_000;

/** What the connections of one process share. */
export interface ConnectionDependencies {
  readonly admission: Admission;
  readonly gateway: Gateway;
  readonly outbox: Outbox;
  readonly clock: Clock;
  readonly log: Log;
  readonly connections: Set<RoomConnection>;
}

export interface Client extends Visitor {
  /** The origins of the school's nodes. */
  readonly nodes: readonly string[];
  /** The language of refusals. Default: English. */
  readonly language?: Language;
}

/** A `seq` that no room has, so that the client is told that it has missed events. */
const unknownSeq = "0.0";
const noMember: Member = { id: "", profile: null };

export class RoomConnection implements Attendee, RightsListener {
  roomId = "";
  member = noMember;
  readonly pending = new Map<string, Sent>();
  after: string | null = null;
  number = 0;
  isJoined = false;
  isEnded = false;
  readonly translate: Translate;
  readonly #dependencies: ConnectionDependencies;
  readonly #wire: RoomWire;
  readonly #openedAt: number;
  /** Null after the `hello`. */
  #client: Client | null;
  #release: (() => void) | undefined;
  #room: Room | undefined;
  #roundTripsMs: readonly number[] = [];
  #bucketFullAt = 0;

  constructor(dependencies: ConnectionDependencies, client: Client, wire: RoomWire) {
    this.#dependencies = dependencies;
    this.#client = client;
    this.#wire = wire;
    this.translate = translator(client.language ?? "en");
    this.#openedAt = dependencies.clock.monotonic();
    dependencies.connections.add(this);
  }

  /** Handles a request. An invalid one ends the connection. */
  receive(json: unknown): void {
    if (this.isEnded) return;
    try {
      const fullAt = takeToken(this.#bucketFullAt, requestRate, this.#dependencies.clock.monotonic());
      if (fullAt === null) throw tooFast();
      this.#bucketFullAt = fullAt;
      const { data: request } = RoomRequest.safeParse(json);
      if (request === undefined || (request.type === "hello") !== (this.#client !== null))
        throw new Refusal("invalid_input", "Send one hello first, then only send and ping.");
      if (request.type === "hello") this.#greet(request).catch((error: unknown) => this.failed(error));
      else if (request.type === "ping") this.heartbeat(true);
      else this.#forward(request);
    } catch (error) {
      this.failed(error);
    }
  }

  /** Records a round trip that the transport has measured. */
  measured(roundTripMs: number): void {
    this.#roundTripsMs = [roundTripMs, ...this.#roundTripsMs].slice(0, roundTripSamples);
  }

  /** The transport calls this regularly. Only every other call is answered, because rooms can have very many clients. */
  heartbeat(isDue: boolean): void {
    const { clock } = this.#dependencies;
    if (this.#client !== null && clock.monotonic() - this.#openedAt > helloMsMax)
      this.failed(new Refusal("timeout", "No hello arrived in time.", { retryAfterMs: 0 }));
    else if (isDue && this.roomId !== "") this.#tell({ type: "heartbeat", now: clock.now() });
  }

  send(shared: string, personal: string): void {
    const { isClosedBook, isLocked } = this.member;
    if (isClosedBook || isLocked) {
      const message: { view?: object; me?: object | null; events?: unknown } = JSON.parse(shared + personal);
      const { view, me } = message;
      const narrowed = {
        ...message,
        ...(isClosedBook && {
          view: view && { ...view, ...this.#room?.closedBookPart?.view },
          events: undefined,
        }),
        ...(isLocked && { me: me && { ...me, ...this.#room?.whileLocked } }),
      };
      this.#dependencies.outbox.add(this.#wire, JSON.stringify(narrowed), "");
    } else this.#dependencies.outbox.add(this.#wire, shared, personal);
  }

  /** Tells the client why, and closes. */
  failed(error: unknown): void {
    if (this.isEnded) return;
    const { kind, code, message, retryAfterMs } = toFailure(error);
    if (kind === "bug")
      this.#dependencies.log("error", "a connection to a room failed because of a bug", { err: error });
    const end: RoomMessage = { type: "end", code, message: this.translate(message), retryAfterMs };
    this.#dependencies.outbox.add(this.#wire, JSON.stringify(end), null);
    this.closed();
  }

  changed(member: Member): void {
    if (this.member.isClosedBook) this.after = unknownSeq;
    this.member = member;
    this.#dependencies.gateway.rejoin(this);
  }

  /** Call this when the client is gone. */
  closed(): void {
    if (this.isEnded) return;
    this.isEnded = true;
    this.#release?.();
    this.#dependencies.gateway.leave(this);
    this.#dependencies.connections.delete(this);
  }

  async #greet(hello: Extract<RoomRequest, { type: "hello" }>): Promise<void> {
    const { admission, gateway, clock } = this.#dependencies;
    const client = this.#client;
    if (client === null) return;
    this.#client = null;
    // Clients send their hello as soon as they have our answer to the handshake.
    this.measured(clock.monotonic() - this.#openedAt);
    const { id, member, token, release, room } = await admission.admit(hello, client, this);
    if (this.isEnded) return release?.();
    this.#release = release;
    this.#room = room;
    this.roomId = `${hello.room}/${id}`;
    this.member = member;
    this.after = hello.after ?? null;
    this.#tell({ type: "welcome", id, memberId: member.id, token, nodes: client.nodes });
    gateway.join(this);
  }

  #forward({ id, name, data }: Extract<RoomRequest, { type: "send" }>): void {
    if (this.pending.has(id)) return;
    if (this.pending.size >= pendingMax) throw tooFast();
    const roundTripMs = Math.round(Math.min(roundTripMsMax, ...this.#roundTripsMs));
    const sent = { id, name, data, receivedAt: this.#dependencies.clock.now(), roundTripMs };
    this.pending.set(id, sent);
    this.#dependencies.gateway.send(this, sent);
  }

  #tell(message: RoomMessage): void {
    this.send(JSON.stringify(message), "");
  }
}
