/**
 * A node's links to the others, over the simulated network: Raft's messages, facts about each node, snapshots, and
 * questions. They end with their process.
 */

import type { JsonValue } from "#base/json.ts";
import { Unavailable } from "#engines/errors.ts";
import type { PeerAnswerer, Peers } from "#engines/peer/port.ts";
import type {
  PeerFacts,
  SnapshotFile,
  Transport,
  TransportHandler,
} from "#engines/store/replica/transport.ts";
import type { Member, NodeId } from "#raft/configuration.ts";
import type { Message, SnapshotOffer } from "#raft/message.ts";
import type { Chance } from "../chance.ts";
import type { Network } from "../network.ts";
import type { Life } from "./node-clock.ts";

export interface LinksOptions {
  readonly id: NodeId;
  readonly life: Life;
  readonly chance: Chance;
  readonly network: Network;
  readonly snapshotMs: number;
  /** The links of a node's current process, or null if it is down. */
  readonly linksOf: (id: NodeId) => Links | null;
  /** Called for every message that is sent, and for every one that is delivered. */
  readonly onSent: (message: Message) => void;
  readonly onReceived: (message: Message) => void;
  /** A message made the program break one of its own promises, which ends the process. */
  readonly onBroken: (error: unknown) => void;
  readonly onSnapshot: (ok: boolean) => void;
  /** A complete snapshot has reached `to`, which is about to install it. */
  readonly onDelivery: (to: NodeId) => void;
  /** Answers appends before the node has saved them. A planted fault. */
  readonly acknowledgesUnsaved: boolean;
}

const factsEveryMs = 100;

export class Links implements Transport, Pick<Peers, "ask" | "answer"> {
  readonly #options: LinksOptions;
  readonly #answerers = new Map<string, PeerAnswerer>();
  #handler: TransportHandler | null = null;
  #facts: () => PeerFacts = () => ({ schemaKnown: 0, version: "" });
  #peers: readonly NodeId[] = [];

  constructor(options: LinksOptions) {
    this.#options = options;
  }

  async start(handler: TransportHandler, facts: () => PeerFacts): Promise<void> {
    this.#handler = handler;
    this.#facts = facts;
    this.#tellFacts();
  }

  setPeers(members: readonly Member[]): void {
    this.#peers = members.map(({ id }) => id);
  }

  send(message: Message): void {
    this.#options.onSent(message);
    this.#carry(message.to, (there) => there.#receive(message));
  }

  /** The link to `id` broke. */
  lost(id: NodeId): void {
    this.#options.life.after(0, () => this.#handler?.unreachable(id));
  }

  async sendSnapshot(offer: SnapshotOffer, file: SnapshotFile): Promise<void> {
    const { life, chance, snapshotMs, onSnapshot, onDelivery } = this.#options;
    await life.wait(snapshotMs * (0.2 + chance.draw(100) / 100));
    let ok = false;
    try {
      const receiver = this.#reach(offer.to);
      const { id, bytes, sha256 } = file;
      const offset = await receiver.snapshotOffset({ id, bytes, sha256 });
      const content = await contentOf(file, offset);
      const cut = chance.happens(0.15) ? chance.draw(content.length + 1) : null;
      await life.wait(snapshotMs * (0.2 + chance.draw(100) / 100));
      // There may be another process by now.
      if (this.#reach(offer.to) !== receiver) throw new Unavailable("the receiver started anew");
      onDelivery(offer.to);
      const taken = receiver.receiveSnapshot(offer, { bytes, sha256 }, offset, chunksOf(content, cut));
      let isTaken = false;
      const lost = this.#loseTouch(offer.to, receiver, () => isTaken);
      await Promise.race([taken, lost]).finally(() => {
        isTaken = true;
      });
      ok = true;
    } finally {
      onSnapshot(ok);
    }
  }

  links(): ReturnType<Transport["links"]> {
    return new Map();
  }

  async close(): Promise<void> {
    this.#handler = null;
  }

  ask(to: NodeId, kind: string, body: JsonValue, limits: { readonly timeoutMs: number }): Promise<JsonValue> {
    const { promise, resolve, reject } = Promise.withResolvers<JsonValue>();
    this.#options.life.after(Math.min(limits.timeoutMs, 1_000), () =>
      reject(new Unavailable("no answer in time")),
    );
    this.#carry(to, (there) => {
      const answerer = there.#answerers.get(kind);
      if (answerer === undefined) return;
      answerer(structuredClone(body), this.#options.id).then(
        (answer) => there.#carry(this.#options.id, () => resolve(structuredClone(answer))),
        (error) => there.#carry(this.#options.id, () => reject(new Unavailable(String(error)))),
      );
    });
    return promise;
  }

  answer(kind: string, answerer: PeerAnswerer): void {
    this.#answerers.set(kind, answerer);
  }

  #carry(to: NodeId, deliver: (there: Links) => void): void {
    const { id, network, linksOf, life } = this.#options;
    if (life.isOver) return;
    network.send(id, to, () => {
      const there = linksOf(to);
      if (there !== null) there.#options.life.after(0, () => deliver(there));
    });
  }

  #receive(message: Message): void {
    const { acknowledgesUnsaved, onReceived } = this.#options;
    if (this.#handler === null) return;
    onReceived(message);
    try {
      this.#handler.message(message);
    } catch (error) {
      this.#options.onBroken(error);
      return;
    }
    if (acknowledgesUnsaved && message.type === "append-request") {
      const { from, to, term, previous, entries } = message;
      const matchIndex = previous.index + entries.length;
      this.send({ type: "append-reply", from: to, to: from, term, matchIndex, rejected: null });
    }
  }

  #reach(to: NodeId): TransportHandler {
    const { id, network, linksOf } = this.#options;
    const there = linksOf(to);
    const handler = there === null ? null : there.#handler;
    if (handler === null || network.isCut(id, to) || network.isCut(to, id))
      throw new Unavailable("the link is down");
    return handler;
  }

  /** Rejects once the process of `receiver` is gone or can't be reached. No other process may answer in its place. */
  async #loseTouch(to: NodeId, receiver: TransportHandler, isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      await this.#options.life.wait(lostTouchMs);
      if (!isOver() && this.#reach(to) !== receiver) throw new Unavailable("the receiver died");
    }
  }

  /** Links reconnect again and again, so everyone who is there learns what this node knows. */
  #tellFacts(): void {
    for (const to of this.#peers) {
      this.#carry(to, (there) => there.#handler?.peerFacts(this.#options.id, this.#facts()));
    }
    this.#options.life.after(factsEveryMs, () => this.#tellFacts());
  }
}

async function contentOf(file: SnapshotFile, offset: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of file.read(offset)) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

/** The bytes in chunks. With `cut`, the link breaks after that many. */
async function* chunksOf(content: Buffer, cut: number | null): AsyncGenerator<Uint8Array> {
  const end = cut ?? content.length;
  for (let at = 0; at < end; at += chunkBytes) yield content.subarray(at, Math.min(end, at + chunkBytes));
  if (cut !== null) throw new Unavailable("the link broke");
}

/** How long a sender takes to notice that its receiver is gone. */
const lostTouchMs = 50;
const chunkBytes = 16_384;
