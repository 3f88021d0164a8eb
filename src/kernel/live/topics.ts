/**
 * Sends the messages of topics to this node's listeners. Messages are events of the event log, which every node has in the
 * same order. So a client can continue on any node, from the last one that it got.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import type { Database, Store } from "#engines/store/port.ts";
import type { LoggedEvent } from "../declare/event.ts";
import type { Topic } from "../declare/topic.ts";
import { readEvents } from "../events/event-log.ts";
import { eventLogEnd, eventLogStart } from "../events/event-log-ends.ts";
import { positionOf, positionText } from "../run/position.ts";
import type { Check, Checks } from "./checks.ts";
import type { LiveMessage } from "./protocol.ts";

/** How far back in the event log a client can continue. */
const resumeEventsMax = 20_000;
const eventsPerRead = 256;
/** Requests get a turn after this many listeners. */
const listenersPerTurn = 512;
/** When a node fails, its clients all arrive here and have missed the same messages. Those are only expanded once. */
const recentMessages = { max: 1_000, ttl: 15_000 };

/** Someone in a channel. As a check, it ends when they lose the right to listen. */
export interface Listener extends Check {
  /** `<topic>/<id>` */
  readonly id: string;
  readonly topic: Topic;
  /** It has all messages up to this position of the event log. */
  seq: number;
  send(json: string): void;
}

export class Topics {
  readonly #store: Store;
  readonly #checks: Checks;
  readonly #topics: readonly Topic[];
  readonly #channels = new Map<string, Set<Listener>>();
  /** As JSON, by channel and position. */
  readonly #recent = new LRUCache<string, Promise<string>>(recentMessages);
  /** Events up to here were sent, or are being sent to everyone who was in the channel when that began. */
  #cursor = 0;
  #wakes = 0;
  #sending: Promise<void> | null = null;

  constructor(store: Store, checks: Checks, topics: readonly Topic[]) {
    this.#store = store;
    this.#checks = checks;
    this.#topics = topics;
  }

  topicOf(channel: string): Topic | undefined {
    return this.#topics.find(({ name }) => channel.startsWith(`${name}/`));
  }

  /** Sends what the listener has missed since `after`, and everything from then on. */
  async join(listener: Listener, after: string | undefined): Promise<void> {
    const wakes = this.#wakes;
    const asked = after === undefined ? null : positionOf(after, this.#store);
    const { start, end } = await this.#logEnds(asked);
    const canResume = asked !== null && asked >= Math.max(start, end - resumeEventsMax) && asked <= end;
    listener.seq = canResume ? asked : end;
    if (this.#channels.size === 0) this.#cursor = Math.max(this.#cursor, end);
    await this.#checks.catchUp(listener);
    while (!listener.isEnded && listener.seq < this.#cursor) {
      const { events, through, readAt } = await this.#eventsAfter(listener.seq, [listener.topic]);
      for (const event of events) {
        if (channelOf(listener.topic, event) !== listener.id) continue;
        const json = await this.#encode(listener.topic, event, readAt);
        await this.#checks.catchUp(listener);
        deliver(listener, event, json);
      }
      listener.seq = through;
      await nextTurn();
    }
    if (listener.isEnded) return;
    this.#channels.set(listener.id, (this.#channels.get(listener.id) ?? new Set<Listener>()).add(listener));
    const seq = positionText(listener.seq, this.#store);
    const gap = after !== undefined && !canResume;
    listener.send(JSON.stringify({ type: "listening", topic: listener.id, seq, gap } satisfies LiveMessage));
    if (wakes !== this.#wakes) this.wake();
  }

  leave(listener: Listener): void {
    const channel = this.#channels.get(listener.id);
    channel?.delete(listener);
    if (channel?.size === 0) this.#channels.delete(listener.id);
  }

  /** Call this when the event log may have new events. */
  wake(): void {
    this.#wakes++;
    if (this.#channels.size > 0) this.#sending ??= this.#sendNew();
  }

  async idle(): Promise<void> {
    await this.#sending;
  }

  /** If the client is ahead, this node may only be behind. So it catches up before it doubts the client. */
  async #logEnds(asked: number | null) {
    const ends = async (database: Database) => ({
      start: asked === null ? 0 : await eventLogStart(database),
      end: await eventLogEnd(database),
    });
    const { value } = await this.#store.read(ends);
    return (asked ?? 0) <= value.end ? value : (await this.#store.read(ends, { strong: true })).value;
  }

  async #sendNew(): Promise<void> {
    try {
      for (let isMore = true; isMore && this.#channels.size > 0;) {
        const wakes = this.#wakes;
        const { events, through, readAt } = await this.#eventsAfter(this.#cursor, this.#topics);
        for (const event of events) await this.#send(event, readAt);
        this.#cursor = Math.max(this.#cursor, through);
        isMore = events.length === eventsPerRead || wakes !== this.#wakes;
      }
    } catch (error) {
      for (const channel of this.#channels.values()) for (const listener of channel) listener.failed(error);
    }
    this.#sending = null;
  }

  async #send(event: LoggedEvent, readAt: number): Promise<void> {
    this.#cursor = Math.max(this.#cursor, event.position);
    for (const topic of this.#topics) {
      const channel = channelOf(topic, event);
      if (channel === null || !this.#channels.has(channel)) continue;
      const json = await this.#encode(topic, event, readAt);
      let count = 0;
      for (const listener of this.#channels.get(channel) ?? []) {
        // A commit may have taken away the right to listen.
        if (listener.isDue || listener.running !== null) await this.#checks.catchUp(listener);
        deliver(listener, event, json);
        if (++count % listenersPerTurn === 0) await nextTurn();
      }
    }
  }

  /** The next events of these topics, how far the event log was searched for them, and the store's position. */
  async #eventsAfter(after: number, topics: readonly Topic[]) {
    const types = topics.flatMap(({ events }) => events.map(({ type }) => type));
    const { value, position } = await this.#store.read(async (database) => {
      const events = await readEvents(database, { after, limit: eventsPerRead, types });
      return { events, through: events[eventsPerRead - 1]?.position ?? (await eventLogEnd(database)) };
    });
    return { ...value, readAt: position };
  }

  #encode(topic: Topic, event: LoggedEvent, readAt: number): Promise<string> {
    const key = `${topic.name} ${event.position}`;
    const known = this.#recent.get(key);
    if (known !== undefined) return known;
    const encoding = this.#messageOf(topic, event, readAt).then((message) => JSON.stringify(message));
    this.#recent.set(key, encoding);
    encoding.catch(() => this.#recent.delete(key));
    return encoding;
  }

  async #messageOf({ name, key, expand }: Topic, event: LoggedEvent, readAt: number): Promise<LiveMessage> {
    // Another read replica may not have the event's rows yet.
    const expanded =
      expand && (await this.#store.read((database) => expand(database, event.data), { atLeast: readAt }));
    return {
      type: "message",
      topic: `${name}/${event.data[key]}`,
      seq: positionText(event.position, this.#store),
      event: event.type,
      data: { ...event.data, ...expanded?.value },
    };
  }
}

function channelOf({ name, key, events }: Topic, event: LoggedEvent): string | null {
  return events.some(({ type }) => type === event.type) ? `${name}/${event.data[key]}` : null;
}

function deliver(listener: Listener, { position }: LoggedEvent, json: string): void {
  if (listener.isEnded || position <= listener.seq) return;
  listener.seq = position;
  listener.send(json);
}
