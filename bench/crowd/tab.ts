/**
 * One user's browser tab. Like the web app, it watches the reads of its page, takes or loads the answers
 * that change, and retries after a 503.
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { type Agent, type IncomingMessage, request } from "node:http";
import { request as requestTls } from "node:https";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { brotliDecompressSync } from "node:zlib";
import type { JsonObject } from "#base/json.ts";
import type { LiveMessage, LiveRequest } from "#kernel/live/protocol.ts";
import { latestPosition } from "#kernel/run/position.ts";
import { batchPath } from "#shared/batched-reads.ts";
import { ClientSocket } from "../game/socket.ts";
import { addressOf, beforeBatches, contractHas, type Page, type Read, servedBy } from "./pages.ts";

const triesMax = 4;
const timeoutMs = 30_000;
/** After this, the app stops waiting for the node, and loads all reads again. */
const syncMsMax = 2_000;

export interface TabOptions {
  readonly url: string;
  /** The nodes to go on with if that one can't be reached. */
  readonly otherUrls?: readonly string[];
  readonly token: string;
  readonly agent: Agent;
  readonly localAddress: string | undefined;
  /** False for an older version, whose pages send each read on its own. */
  readonly hasBatches: boolean;
  onAnswer(ms: number, request: { readonly isCommand: boolean }): void;
  onRefusal(): void;
  /** Gets what goes wrong outside of an action. */
  onError(error: unknown): void;
}

interface Answer {
  readonly body: unknown;
  readonly digest: string;
}

type BatchAnswer = Answer & { readonly status: number };

/** A bucket's signed link takes no token, and its time isn't the school's. */
async function fromBucket(address: string): Promise<Answer> {
  const response = await fetch(address);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${response.status} from the bucket`);
  return { body: null, digest: "" };
}

export class Tab {
  readonly #options: TabOptions;
  /** By address, which is also the id of the watch. */
  readonly #shown = new Map<string, Read & Answer>();
  /** The first one is in use. */
  #urls: readonly string[];
  #socket: ClientSocket | null = null;
  #isConnected = false;
  #position: string | null = null;
  #onSynced = () => {};

  constructor(options: TabOptions) {
    this.#options = options;
    this.#urls = [options.url, ...(options.otherUrls ?? [])];
  }

  /** Whether this version's page submits a text with one command. */
  submitsText(): Promise<boolean> {
    return contractHas(this.#options.url, "savingText");
  }

  /** Opens a page with a head start, as in a new tab. */
  async open(wanted: Page): Promise<void> {
    this.close();
    const page = await servedBy(this.#options.url, wanted);
    if (this.#options.hasBatches) {
      const query = new URLSearchParams(
        page.first.map((read): [string, string] => ["read", addressOf(read)]),
      );
      const answers = await this.#batch(`${batchPath}?${query}`);
      for (const [at, read] of page.first.entries()) {
        const answer = answers[at];
        if (answer?.status === 200) this.#shown.set(addressOf(read), { ...read, ...answer });
      }
    }
    await this.follow(page);
  }

  /** Goes to a page inside the app, which keeps the reads that both pages have. */
  async follow(wholePage: Page): Promise<void> {
    const page = await servedBy(this.#options.url, wholePage);
    const { first, later, unwatched } = this.#options.hasBatches ? page : beforeBatches(page);
    const wanted = [...first, ...later].map(addressOf);
    const drop = [...this.#shown.keys()].filter((id) => !wanted.includes(id));
    const added = wanted.filter((id) => !this.#shown.has(id));
    for (const id of drop) this.#shown.delete(id);
    const load = async (read: Read) => {
      const id = addressOf(read);
      if (added.includes(id)) this.#shown.set(id, { ...read, ...(await this.#request(id)) });
    };
    await Promise.all(first.map(load));
    await Promise.all([...later.map(load), ...unwatched.map((read) => this.read(read))]);
    if (this.#socket === null) await this.#connect();
    else this.#watch(added, drop);
  }

  /** What the page shows for the read with this name. */
  shows<Output>(name: string): Output | undefined {
    return [...this.#shown.values()].find(({ read }) => read === name)?.body as Output | undefined;
  }

  async read<Output>(read: Read): Promise<Output> {
    return (await this.#request(addressOf(read))).body as Output;
  }

  /** Throws if the server refuses for good. */
  async command<Output>(name: string, input: JsonObject): Promise<Output> {
    return (await this.#request(addressOf({ read: name, input: {} }), input)).body as Output;
  }

  /** Has the node repeat all reads, as the app does after a form or a button. */
  async refresh(): Promise<void> {
    const synced = new Promise<boolean>((resolve) => {
      this.#onSynced = () => resolve(true);
    });
    const began = performance.now();
    this.#send({ sync: 1 });
    const isSynced = await Promise.race([synced, sleep(syncMsMax, false)]);
    this.#options.onAnswer(performance.now() - began, { isCommand: false });
    if (!isSynced) await Promise.all([...this.#shown.keys()].map((id) => this.#reload(id, null)));
  }

  close(): void {
    this.#socket?.close();
    this.#socket = null;
    this.#isConnected = false;
    this.#shown.clear();
  }

  /** After the pause that the node asks for, the app sends a refused batch again, and then each read on its own. */
  async #batch(address: string, tries = 1): Promise<readonly BatchAnswer[]> {
    const { answers } = (await this.#request(address)).body as { answers: BatchAnswer[] };
    const refused = answers.filter(({ status }) => status === 503);
    if (refused[0] === undefined) return answers;
    this.#options.onRefusal();
    await sleep((refused[0].body as { retryAfterMs?: number }).retryAfterMs);
    return refused.length === answers.length && tries < triesMax ? this.#batch(address, tries + 1) : answers;
  }

  #connect(): Promise<void> {
    const { token, localAddress, onError } = this.#options;
    const [url = ""] = this.#urls;
    const { promise, resolve } = Promise.withResolvers<void>();
    const socket = new ClientSocket({
      url: `${url}/api/v1/live?answers=true`,
      headers: `Authorization: Bearer ${token}\r\n`,
      localAddress,
      onOpen: () => {
        this.#isConnected = true;
        this.#watch([...this.#shown.keys()]);
        resolve();
      },
      onText: (text) => void this.#heard(JSON.parse(text)).catch(onError),
      onClose: () => {
        resolve();
        if (this.#socket !== socket) return;
        this.#isConnected = false;
        if (!this.#leave(url)) this.#options.onRefusal();
        setTimeout(() => this.#socket === socket && this.#connect(), 2_000 + Math.random() * 8_000).unref();
      },
    });
    this.#socket = socket;
    return promise;
  }

  async #heard(message: LiveMessage): Promise<void> {
    if (message.type === "refused") throw new Error(`a watch was refused: ${message.message}`);
    if (message.type === "synced") this.#onSynced();
    if (message.type !== "changed") return;
    this.#position = latestPosition(message.position, this.#position);
    const { id, digest, answer } = message;
    const shown = this.#shown.get(id);
    if (shown !== undefined && shown.digest === answer?.replaces)
      Object.assign(shown, { body: answer.output, digest });
    else await this.#reload(id, digest);
  }

  /** `announced` is the digest that the node expects us to get. */
  async #reload(id: string, announced: string | null): Promise<void> {
    const shown = this.#shown.get(id);
    if (shown === undefined || shown.digest === announced) return;
    Object.assign(shown, await this.#request(id));
    if (shown.digest !== announced) this.#watch([id]);
  }

  #watch(ids: readonly string[], drop: string[] = []): void {
    const watch = [...this.#shown]
      .filter(([id]) => ids.includes(id))
      .map(([id, { read, input, digest }]) => ({ id, read, input, digest }));
    if (watch.length + drop.length > 0) this.#send({ drop, watch });
  }

  #send(message: LiveRequest): void {
    if (this.#isConnected)
      this.#socket?.send(JSON.stringify({ ...message, position: this.#position ?? undefined }));
  }

  /** Goes on with the next node after this one has failed. False if there is no other. */
  #leave(url: string): boolean {
    this.#urls = [...this.#urls.filter((each) => each !== url), url];
    return this.#urls.length > 1;
  }

  async #request(address: string, input?: JsonObject): Promise<Answer> {
    const { token, agent, onAnswer, onRefusal } = this.#options;
    const headers = {
      authorization: `Bearer ${token}`,
      "accept-encoding": "br",
      ...(this.#position !== null && { "lyceum-position": this.#position }),
      ...(input && { "content-type": "application/json", "idempotency-key": randomUUID() }),
    };
    for (let tries = 1; ; tries++) {
      const began = performance.now();
      const [url = ""] = this.#urls;
      const sent = (url.startsWith("https:") ? requestTls : request)(new URL(address, url), {
        method: input ? "POST" : "GET",
        headers,
        agent,
        timeout: timeoutMs,
      });
      sent.on("timeout", () => sent.destroy(new Error("no answer in time")));
      sent.end(JSON.stringify(input));
      const [response] = (await once(sent, "response").catch((error: unknown) =>
        // A node can close a connection that was kept open just as it is used. Browsers try again then.
        tries < triesMax && (sent.reusedSocket || this.#leave(url)) ? [] : Promise.reject(error),
      )) as [IncomingMessage?];
      if (response === undefined) continue;
      const received = await buffer(response);
      const bytes = response.headers["content-encoding"] === "br" ? brotliDecompressSync(received) : received;
      // A file has an address of its own.
      const { location } = response.headers;
      if (location !== undefined)
        return new URL(location, url).origin === url ? this.#request(location) : fromBucket(location);
      const {
        "content-type": type = "",
        "lyceum-digest": digest,
        "lyceum-position": position,
      } = response.headers;
      const body = type.includes("json") ? JSON.parse(bytes.toString()) : null;
      if (response.statusCode === 200) {
        onAnswer(performance.now() - began, { isCommand: input !== undefined });
        this.#position = latestPosition(position?.toString() ?? null, this.#position);
        if (type.includes("event-stream") && bytes.includes("event: error"))
          throw new Error("the stream ended with an error");
        return { body, digest: String(digest) };
      }
      if (response.statusCode === 503) onRefusal();
      if (response.statusCode !== 503 || tries === triesMax)
        throw new Error(`${response.statusCode} ${body?.detail}`);
      await sleep(Number(response.headers["retry-after"]) * 1_000);
    }
  }
}
