/** A player or host who follows `docs/reference/live.md`, and keeps their own record of the game. */
import type { LiveView } from "#slices/games/live/views.ts";
import { type GameMessage, type Protocol, type ProtocolName, protocols } from "./protocols.ts";
import { ClientSocket } from "./socket.ts";

/** Milliseconds on a clock that all processes of a machine share. */
export const now = () => Number(process.hrtime.bigint()) / 1e6;

/** As in the web app. */
const retryMsMin = 250;
const retryMsMax = 5_000;

export interface Seat {
  readonly protocol: ProtocolName;
  /** The first one is used until it fails. */
  readonly urls: readonly string[];
  readonly code: string;
  /** A host's token. */
  readonly session?: string;
  readonly name?: string;
  readonly localAddress?: string;
}

export interface PlayerListener {
  /** Called once for each phase that the player sees. */
  entered(player: Player, view: LiveView): void;
  failed(error: Error): void;
}

/** What a player knows at the end. */
export interface Scorecard {
  readonly name: string;
  /** For each acknowledged answer, by the question's number: whether it was correct. */
  readonly answers: Record<number, boolean>;
  points: number;
  /** How often their points were different from what they had been shown in the same phase. */
  pointChanges: number;
  reconnects: number;
  /** When they last heard from a new owner. */
  resumedAt: number;
}

export class Player {
  readonly seat: Seat;
  readonly card: Scorecard;
  view: LiveView | null = null;
  token: string | null = null;
  seq = "";
  readonly #protocol: Protocol;
  readonly #listener: PlayerListener;
  readonly #pending = new Map<string, { readonly text: string; readonly done: () => void }>();
  #socket: ClientSocket | null = null;
  #onWelcome: (() => void) | null = null;
  #sent = 0;
  #failures = 0;
  #isWelcome = false;
  #isClosed = false;

  constructor(seat: Seat, listener: PlayerListener) {
    this.seat = seat;
    this.card = {
      name: seat.name ?? "",
      answers: {},
      points: 0,
      pointChanges: 0,
      reconnects: 0,
      resumedAt: 0,
    };
    this.#protocol = protocols[seat.protocol];
    this.#listener = listener;
  }

  /** Resolves at the first welcome. */
  connect(): Promise<void> {
    this.#open();
    return new Promise((resolve) => {
      this.#onWelcome = resolve;
    });
  }

  /** Resolves when the message is accepted. A refusal fails the run. */
  send(name: string, data: object): Promise<void> {
    const id = String(++this.#sent);
    const text = this.#protocol.encode(id, name, data);
    if (this.#isWelcome) this.#socket?.send(text);
    return new Promise((done) => this.#pending.set(id, { text, done }));
  }

  close(): void {
    this.#isClosed = true;
    this.#socket?.close();
  }

  #open(): void {
    if (this.#isClosed) return;
    const { urls, code, session, localAddress } = this.seat;
    const reply = (text: string) => socket.send(text);
    const socket = new ClientSocket({
      url: urls[this.card.reconnects % urls.length] + this.#protocol.path,
      headers: session === undefined ? "" : `Authorization: Bearer ${session}\r\n`,
      localAddress,
      onOpen: () => {
        const hello = this.#protocol.hello({ code, token: this.token, seq: this.seq });
        if (hello !== null) reply(hello);
      },
      onText: (text) => {
        for (const message of this.#protocol.decode(text, reply)) this.#receive(message);
      },
      onClose: () => {
        this.#isWelcome = false;
        if (this.#isClosed) return;
        this.card.reconnects++;
        setTimeout(
          () => this.#open(),
          Math.random() * Math.min(retryMsMax, retryMsMin * 2 ** this.#failures++),
        );
      },
    });
    this.#socket = socket;
  }

  #receive(message: GameMessage): void {
    if (message.type === "update") this.#update(message);
    if (message.type === "end" && message.retryAfterMs === null) this.#fail(message);
    if (message.type !== "welcome") return;
    this.token = message.token;
    this.#isWelcome = true;
    for (const { text } of this.#pending.values()) this.#socket?.send(text);
    this.#onWelcome?.();
    this.#onWelcome = null;
  }

  #update({ seq, view, me, acks = [] }: Extract<GameMessage, { type: "update" }>): void {
    const { card } = this;
    const isNewPhase =
      view !== undefined && (view.phase !== this.view?.phase || view.number !== this.view.number);
    if (Number.parseInt(seq, 10) !== Number.parseInt(this.seq, 10)) card.resumedAt = now();
    this.seq = seq;
    this.#failures = 0;
    // A player who was away at the reveal gets their points with the leaderboard.
    if (view?.phase === "leaderboard" && this.view?.phase === "question")
      this.#listener.entered(this, { ...view, phase: "reveal" });
    this.view = view ?? this.view;
    const points = me?.player?.points ?? card.points;
    if (points < card.points || (points > card.points && !isNewPhase)) card.pointChanges++;
    card.points = points;
    for (const ack of acks) {
      if (ack.code !== undefined) this.#fail(ack);
      this.#pending.get(ack.id)?.done();
      this.#pending.delete(ack.id);
    }
    if (isNewPhase) this.#listener.entered(this, view);
  }

  #fail({ code, message }: { readonly code?: string; readonly message?: string }): void {
    this.#listener.failed(new Error(`${this.seat.name ?? "a host"} was refused with ${code}: ${message}`));
  }
}
