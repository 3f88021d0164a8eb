/**
 * Sends the messages of topics to this node's listeners. Messages are events of the event log, which every node has in the
 * same order. So a client can continue on any node, from the last one that it got.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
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
      const { events, through } = await this.#eventsAfter(listener.seq, [listener.topic]);
      await this.#checks.catchUp(listener);
      for (const event of events)
        if (channelOf(listener.topic, event) === listener.id)
          deliver(listener, event, this.#encode(listener.id, event));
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
      for (let isMore = true; isMore && this.#channels.size > 0; ) {
        const wakes = this.#wakes;
        const { events, through } = await this.#eventsAfter(this.#cursor, this.#topics);
        for (const event of events) await this.#send(event);
        this.#cursor = Math.max(this.#cursor, through);
        isMore = events.length === eventsPerRead || wakes !== this.#wakes;
      }
    } catch (error) {
      for (const channel of this.#channels.values()) for (const listener of channel) listener.failed(error);
    }
    this.#sending = null;
  }

  async #send(event: LoggedEvent): Promise<void> {
    this.#cursor = Math.max(this.#cursor, event.position);
    for (const channel of this.#topics.flatMap((topic) => channelOf(topic, event) ?? [])) {
      const json = this.#encode(channel, event);
      let count = 0;
      for (const listener of this.#channels.get(channel) ?? []) {
        // A commit may have taken away the right to listen.
        if (listener.isDue || listener.running !== null) await this.#checks.catchUp(listener);
        deliver(listener, event, json);
        if (++count % listenersPerTurn === 0) await nextTurn();
      }
    }
  }

  /** The next events of these topics, and how far the event log was searched for them. */
  async #eventsAfter(after: number, topics: readonly Topic[]) {
    const types = topics.flatMap(({ events }) => events.map(({ type }) => type));
    const { value } = await this.#store.read(async (database) => {
      const events = await readEvents(database, { after, limit: eventsPerRead, types });
      return { events, through: events[eventsPerRead - 1]?.position ?? (await eventLogEnd(database)) };
    });
    return value;
  }

  #encode(topic: string, { position, type: event, data }: LoggedEvent): string {
    const seq = positionText(position, this.#store);
    return JSON.stringify({ type: "message", topic, seq, event, data } satisfies LiveMessage);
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
