/**
 * Signed-in users in one process. Each keeps a socket open and acts at random times, whether or not the server has
 * answered the others, so a slow server doesn't slow the load down. Like the web app, they retry after a 503.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { JsonObject } from "#base/json.ts";
import { ClientSocket } from "../game/socket.ts";
import { type ActionName, actions, type Client, type Progress, randomAction, type User } from "./actions.ts";

/** What has happened since the last call of `take`. */
export interface Tally {
  /** Of each request that was answered, in milliseconds. */
  readonly durations: { readonly action: ActionName; readonly ms: number }[];
  /** The action of each request that got a 503. */
  readonly refused: ActionName[];
  /** Why actions ended without success. */
  readonly failures: string[];
  finished: number;
}

interface Member extends User {
  readonly progress: Progress;
  readonly agent: Agent;
  socket: ClientSocket | null;
  isBusy: boolean;
}

const meanPauseMs = 60_000;
const tickMs = 5;
const triesMax = 4;
const timeoutMs = 30_000;
const handshakesAtOnce = 32;
/** Rate limits and the number of ports both apply to one address. */
const addresses = Array.from({ length: 64 }, (_, at) => `127.0.1.${at + 1}`);
/** What the frame of every page watches. */
const watch = JSON.stringify({
  watch: [{ id: "1", read: "notices.countNotices", input: {}, digest: "unknown" }],
});

const emptyTally = (): Tally => ({ durations: [], refused: [], failures: [], finished: 0 });

export class Users {
  /** Requests share connections, as they do behind a load balancer. */
  readonly #agents = addresses.map(
    (localAddress) => new Agent({ keepAlive: true, maxSockets: 32, localAddress }),
  );
  readonly #members: Member[] = [];
  #url = "";
  #tally = emptyTally();
  #timer: NodeJS.Timeout | undefined;

  /** Resolves when each of these users has tried to open their socket. */
  async add(url: string, users: readonly User[]): Promise<void> {
    this.#url = url;
    const waiting = users.values();
    const connectAll = async () => {
      for (const user of waiting) {
        const at = this.#members.length % addresses.length;
        const progress = { attempt: null, answers: 0 };
        const member = { ...user, progress, agent: this.#agents[at] as Agent, socket: null, isBusy: false };
        this.#members.push(member);
        await this.#connect(member, addresses[at]);
      }
    };
    await Promise.all(Array.from({ length: handshakesAtOnce }, connectAll));
  }

  /** Lets everyone go except the first `count`. */
  async keep(count: number): Promise<void> {
    for (const member of this.#members.splice(count)) {
      const { socket } = member;
      member.socket = null;
      socket?.close();
    }
  }

  /** Starts the random actions, or stops them. */
  async setActive(isActive: boolean): Promise<void> {
    clearInterval(this.#timer);
    if (!isActive) return;
    let checkedAt = performance.now();
    // Arrivals of a Poisson process. They are counted in actions, not in time, because the number of users changes.
    let due = 0;
    this.#timer = setInterval(() => {
      const now = performance.now();
      due += ((now - checkedAt) * this.#members.length) / meanPauseMs;
      checkedAt = now;
      while (due > 0) {
        due += Math.log(1 - Math.random());
        const member = this.#members[Math.floor(Math.random() * this.#members.length)];
        if (member?.isBusy === false) void this.#act(member, randomAction());
      }
    }, tickMs);
  }

  /** Has everyone do this action once, a few at a time. */
  async doOnce(action: ActionName): Promise<void> {
    const waiting = this.#members.values();
    const actAll = async () => {
      for (const member of waiting) await this.#act(member, action);
    };
    await Promise.all(Array.from({ length: 8 }, actAll));
  }

  async take(): Promise<Tally> {
    const tally = this.#tally;
    this.#tally = emptyTally();
    return tally;
  }

  #connect(member: Member, localAddress: string | undefined): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const socket = new ClientSocket({
      url: `${this.#url}/api/v1/live`,
      headers: `Authorization: Bearer ${member.token}\r\n`,
      localAddress,
      onOpen() {
        socket.send(watch);
        resolve();
      },
      onText() {},
      onClose: () => {
        resolve();
        const reconnect = () => member.socket === socket && this.#connect(member, localAddress);
        setTimeout(reconnect, 2_000 + Math.random() * 8_000);
      },
    });
    member.socket = socket;
    return promise;
  }

  async #act(member: Member, action: ActionName): Promise<void> {
    const client: Client = {
      get(path, query = {}) {
        const pairs = Object.entries(query).map(([name, value]) => `${name}=${value}`);
        return send(`${path}?${pairs.join("&")}`, null);
      },
      post: (path, input) => send(path, input),
    };
    const send = <Output>(path: string, input: JsonObject | null) =>
      this.#send(member, action, path, input) as Promise<Output>;
    member.isBusy = true;
    try {
      await actions[action].run(client, member.course, member.progress);
      this.#tally.finished++;
    } catch (error) {
      this.#tally.failures.push(`${action}: ${error instanceof Error ? error.message : error}`);
    } finally {
      member.isBusy = false;
    }
  }

  async #send(
    { token, agent }: Member,
    action: ActionName,
    path: string,
    input: JsonObject | null,
  ): Promise<unknown> {
    const headers = {
      authorization: `Bearer ${token}`,
      ...(input === null ? {} : { "content-type": "application/json", "idempotency-key": randomUUID() }),
    };
    for (let tries = 1; ; tries++) {
      const began = performance.now();
      const method = input === null ? "GET" : "POST";
      const sent = request(`${this.#url}/api/v1/${path}`, { method, headers, agent, timeout: timeoutMs });
      sent.on("timeout", () => sent.destroy(new Error("no answer in time")));
      sent.end(input === null ? undefined : JSON.stringify(input));
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      const body = await text(response);
      if (response.statusCode === 200) {
        this.#tally.durations.push({ action, ms: performance.now() - began });
        if (response.headers["content-type"]?.includes("json")) return JSON.parse(body);
        if (body.includes("event: error")) throw new Error("the stream ended with an error");
        return null;
      }
      if (response.statusCode === 503) this.#tally.refused.push(action);
      if (response.statusCode !== 503 || tries === triesMax)
        throw new Error(`${response.statusCode} ${JSON.parse(body).detail}`);
      await sleep(Number(response.headers["retry-after"]) * 1_000);
    }
  }
}
