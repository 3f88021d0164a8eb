/** One client's connection, whatever carries it. As a check, it follows the session and ends with it. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { batchesOf } from "#base/batches.ts";
import type { JsonValue } from "#base/json.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import { snapshotStamp } from "#engines/store/port.ts";
import type { SessionClaims } from "../access/authenticator.ts";
import { type Failure, Refusal, toFailure } from "../declare/errors.ts";
import type { Origin } from "../declare/operation.ts";
import { parseInput } from "../declare/problems.ts";
import { positionOf } from "../run/position.ts";
import { Check } from "./checks.ts";
import { type LiveMessage, LiveRequest, subscriptionsMax } from "./protocol.ts";
import {
  type Hub,
  recheckMsMax,
  type Subscriber,
  type Subscription,
  TopicListener,
  type Translate,
  Watch,
} from "./subscriptions.ts";

const requestsWaitingMax = 32;
/** On PostgreSQL, reads that start together share a transaction. On SQLite, they would block the thread together. */
const syncedTogether = { sqlite: 1, postgres: 20 } as const;
/** One person's connections, watches and topics together, in all of their sessions. */
export const personChecksMax = 5_000;

/** The refusal for more than `personChecksMax`. */
export function followsTooMuch(): Refusal {
  return new Refusal("rate_limited", "You follow too many things. Close some pages or programs.");
}

/** The way to a client. */
export interface Wire {
  send(json: string): void;
  /** Closes after everything was sent. */
  close(): void;
}

/** Someone who was allowed to connect. */
export interface Caller {
  /** Their `actorKey`. */
  readonly owner: string;
  readonly token: string;
  readonly claims: SessionClaims;
  readonly origin: Origin;
  /** With this, changes come with their new answers. */
  readonly translate?: Translate;
}

/** What the connections of one session share. */
export interface SessionShare {
  /** Counts work toward the session's limit. Throws if it's reached. */
  spend(reads: number): void;
  leave(connection: LiveConnection): void;
}

export class LiveConnection extends Check implements Subscriber {
  readonly hub: Hub;
  readonly owner: string;
  readonly claims: SessionClaims;
  readonly origin: Origin;
  readonly translate: Translate | null;
  readonly #token: string;
  readonly #wire: Wire;
  readonly #share: SessionShare;
  readonly #subscriptions = new Map<string, Subscription>();
  #handled: Promise<void>;
  #waiting = 0;

  constructor(
    hub: Hub,
    { owner, token, claims, origin, translate }: Caller,
    wire: Wire,
    share: SessionShare,
  ) {
    super();
    this.hub = hub;
    this.owner = owner;
    this.claims = claims;
    this.origin = origin;
    this.translate = translate ?? null;
    this.#token = token;
    this.#wire = wire;
    this.#share = share;
    hub.checks.start(this);
    this.#handled = hub.checks.catchUp(this);
  }

  /** Handles requests in order. An invalid one ends the connection. */
  receive(request: JsonValue): void {
    if (++this.#waiting > requestsWaitingMax)
      this.failed(new Refusal("rate_limited", "Too many requests are waiting. Send several things in one."));
    if (this.isEnded) return;
    this.#handled = this.#handled
      .then(() => this.#handle(parseInput(LiveRequest, request) as LiveRequest))
      .catch((error: unknown) => this.failed(error))
      .finally(() => this.#waiting--);
  }

  send(json: string): void {
    if (!this.isEnded) this.#wire.send(json);
  }

  heartbeat(): void {
    this.tell({ type: "beat" });
  }

  tell(message: LiveMessage): void {
    this.send(JSON.stringify(message));
  }

  /** Ends one subscription, or the connection if the error affects all of them. */
  refuse(id: string, error: unknown): void {
    const { kind, code, message } = this.#failureOf(error);
    if (kind === "unauthenticated" || kind === "unavailable") this.failed(error);
    this.#drop(id);
    this.tell({ type: "refused", id, code, message });
  }

  /** Tells the client why, and closes. */
  failed(error: unknown): void {
    if (this.isEnded) return;
    const { code, message, retryAfterMs } = this.#failureOf(error);
    this.tell({ type: "end", code, message, retryAfterMs });
    this.closed();
    this.#wire.close();
  }

  /** Call this when the client is gone. */
  closed(): void {
    if (this.isEnded) return;
    this.hub.checks.end(this);
    for (const id of this.#subscriptions.keys()) this.#drop(id);
    this.#share.leave(this);
  }

  async read(found: Dependency[]): Promise<void> {
    const { dependencies, cache, checks } = this.hub;
    const now = dependencies.clock.now();
    const claims = await dependencies.authenticator.verify(this.#token, now);
    await dependencies.store.read((database) =>
      cache.tracer.trace(database, found, (traced) =>
        dependencies.authenticator.actorOf(traced, claims, now),
      ),
    );
    checks.touchAfter(this, Math.max(0, Math.min(recheckMsMax, claims.expiresAt - now)));
  }

  override dependents(): Iterable<Check> {
    return this.#subscriptions.values();
  }

  async #handle({ position, drop = [], watch = [], listen = [], sync }: LiveRequest): Promise<void> {
    const { store } = this.hub.dependencies;
    this.#share.spend(1 + watch.length + listen.length + (sync === undefined ? 0 : this.#subscriptions.size));
    const atLeast = position === undefined ? null : positionOf(position, store);
    // On PostgreSQL, watches read from the primary, which has everything.
    if (atLeast !== null && store.engine === "sqlite") await store.read(async () => null, { atLeast });
    for (const id of drop) this.#drop(id);
    for (const { id, read, input, digest } of watch) {
      try {
        const asked = new Watch(this, id, read, input);
        asked.digest = digest;
        const known = this.#subscriptions.get(id);
        if (!(known instanceof Watch && known.takeDigestOf(asked))) this.#add(asked);
      } catch (error) {
        this.refuse(id, error);
      }
    }
    for (const { topic, after } of listen) {
      try {
        const listener = new TopicListener(this, topic);
        this.#add(listener);
        if (!listener.isEnded) await this.hub.topics.join(listener, after);
      } catch (error) {
        this.refuse(topic, error);
      }
    }
    if (sync !== undefined) await this.#sync(sync);
  }

  /**
   * Repeats this connection's subscriptions now, then answers `synced`. It doesn't rely on notifications of commits, which can be
   * late. It only skips watches whose answer the read cache knows to be current, and never reads that depend on something outside
   * the store.
   */
  async #sync(sync: number): Promise<void> {
    const { checks, dependencies } = this.hub;
    const { store } = dependencies;
    const { value: stamp } = await store.read(async (snapshot) => snapshot[snapshotStamp], {
      wantsStamp: true,
    });
    const open = [...this.#subscriptions.values()].filter(
      (each) => stamp === undefined || !(each instanceof Watch && each.isCurrent(stamp)),
    );
    for (const some of batchesOf(open, syncedTogether[store.engine])) {
      for (const subscription of some) checks.touch(subscription);
      await Promise.all(some.map((subscription) => checks.catchUp(subscription)));
      await nextTurn();
    }
    this.tell({ type: "synced", sync });
  }

  #add(subscription: Subscription): void {
    this.#drop(subscription.id);
    if (this.#subscriptions.size >= subscriptionsMax)
      throw new Refusal("too_large", `A connection can follow up to ${subscriptionsMax} reads and topics.`);
    if (this.hub.checks.countOf(this.owner) >= personChecksMax) throw followsTooMuch();
    if (this.isEnded) {
      subscription.end();
      return;
    }
    this.#subscriptions.set(subscription.id, subscription);
    subscription.start();
  }

  #drop(id: string): void {
    this.#subscriptions.get(id)?.end();
    this.#subscriptions.delete(id);
  }

  #failureOf(err: unknown): Failure {
    const failure = toFailure(err);
    if (failure.kind === "bug")
      this.hub.dependencies.log("error", "a live update failed because of a bug", { err });
    return failure;
  }
}
