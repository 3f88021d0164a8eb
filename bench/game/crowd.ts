/** Many players in one process. They answer each question at a random moment, two thirds of them correctly. */
import { setTimeout as sleep } from "node:timers/promises";
import type { LiveView } from "#slices/games/live/views.ts";
import { now, Player, type Scorecard, type Seat } from "./player.ts";

/** The text of the option that is correct in every question. */
export const correctOption = "Mercury";

const handshakesAtOnce = 64;
const waitMsMax = 240_000;

export interface CrowdOptions {
  readonly seats: readonly Seat[];
  /** Answers are spread over this time. Null if no one answers. */
  readonly answerMsMax: number | null;
  /** How many can wait for their name to be saved while more connect. */
  readonly joiningMax: number;
}

export class Crowd {
  readonly #players: Player[] = [];
  /** When each player saw a phase, by `<number> <phase>`. */
  readonly #arrivals = new Map<string, number[]>();
  readonly #lastAnswerAt = new Map<number, number>();
  #answerMsMax: number | null = null;
  #unacknowledged = 0;
  #failure: Error | null = null;
  #check = () => {};

  /** Resolves when all are connected, and their names are saved. */
  async join({ seats, answerMsMax, joiningMax }: CrowdOptions): Promise<void> {
    this.#answerMsMax = answerMsMax;
    const listener = {
      entered: (player: Player, view: LiveView) => this.#entered(player, view),
      failed: (error: Error) => {
        this.#failure ??= error;
        this.#check();
      },
    };
    const waiting = seats.values();
    let connected = 0;
    for (let lane = 0; lane < handshakesAtOnce; lane++)
      void (async () => {
        for (const seat of waiting) {
          const player = new Player(seat, listener);
          this.#players.push(player);
          await player.connect();
          if (seat.name !== undefined) void this.#send(player, "join", { name: seat.name });
          connected++;
          this.#check();
          while (this.#unacknowledged >= joiningMax) await sleep(10);
        }
      })();
    await this.#until("all have joined", () => connected === seats.length && this.#unacknowledged === 0);
  }

  /** Each host moves their game on. Returns when the first one did. */
  async next(): Promise<number> {
    await this.#until("the hosts see their games", () => this.#players.every(({ view }) => view !== null));
    const sentAt = now();
    for (const host of this.#players.filter(({ seat }) => seat.session !== undefined))
      void this.#send(host, "next", { phase: host.view?.phase, number: host.view?.number });
    return sentAt;
  }

  /** Waits until all have seen this phase, and returns when each one did. */
  async arrivals(number: number, phase: LiveView["phase"]): Promise<number[]> {
    const times = () => this.#arrivals.get(`${number} ${phase}`) ?? [];
    await this.#until(`all see ${phase} ${number}`, () => times().length >= this.#players.length);
    return times();
  }

  async lastAnswerAt(number: number): Promise<number> {
    return this.#lastAnswerAt.get(number) ?? 0;
  }

  /** Waits until all have heard from a new owner since `time`, and returns when each one did. */
  async resumedSince(time: number): Promise<number[]> {
    while (
      this.#failure === null &&
      now() < time + waitMsMax &&
      this.#players.some(({ card }) => card.resumedAt < time)
    )
      await sleep(100);
    await this.#until("all have resumed", () => this.#players.every(({ card }) => card.resumedAt >= time), 0);
    return this.#players.map(({ card }) => card.resumedAt);
  }

  async scorecards(): Promise<Scorecard[]> {
    await this.#until("all answers are acknowledged", () => this.#unacknowledged === 0);
    return this.#players.filter(({ seat }) => seat.name !== undefined).map(({ card }) => card);
  }

  async close(): Promise<void> {
    for (const player of this.#players) player.close();
  }

  #entered(player: Player, { number, phase, question }: LiveView): void {
    const key = `${number} ${phase}`;
    const times = this.#arrivals.get(key) ?? [];
    this.#arrivals.set(key, times);
    times.push(now());
    this.#check();
    if (phase !== "question" || this.#answerMsMax === null || player.seat.name === undefined) return;
    const isCorrect = Math.random() < 2 / 3;
    const option = question?.options.find(({ text }) => (text === correctOption) === isCorrect);
    setTimeout(async () => {
      this.#lastAnswerAt.set(number, now());
      await this.#send(player, "answer", { number, optionIds: [option?.id] });
      player.card.answers[number] = isCorrect;
    }, Math.random() * this.#answerMsMax);
  }

  async #send(player: Player, name: string, data: object): Promise<void> {
    this.#unacknowledged++;
    await player.send(name, data);
    if (--this.#unacknowledged === 0) setImmediate(() => this.#check());
  }

  /** Only one call can wait at a time. */
  #until(what: string, isSo: () => boolean, waitMs = waitMsMax): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`waited too long until ${what}`)), waitMs);
      this.#check = () => {
        if (this.#failure === null && !isSo()) return;
        this.#check = () => {};
        clearTimeout(timer);
        if (this.#failure === null) resolve();
        else reject(this.#failure);
      };
      this.#check();
    });
  }
}
