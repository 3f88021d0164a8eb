/** The two things that a client can follow: the answer of a read, and a topic. */
import type { JsonObject, JsonValue } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Dependency, SnapshotStamp } from "#engines/store/change-history.ts";
import type { SessionClaims } from "../access/authenticator.ts";
import { asRefusal, Refusal } from "../declare/errors.ts";
import type { Origin } from "../declare/operation.ts";
import { systemOnly } from "../declare/policy.ts";
import { parseInput } from "../declare/problems.ts";
import type { Topic } from "../declare/topic.ts";
import type { KernelDependencies } from "../kernel.ts";
import type { ReadCache, Serialized, Watched } from "../reads/read-cache.ts";
import { positionText } from "../run/position.ts";
import { admit, type PlannedRead, type ReadDependencies } from "../run/read.ts";
import type { RegisteredOperation, Registry } from "../run/registry.ts";
import { Check, type Checks } from "./checks.ts";
import { canBeWatched, type LiveMessage, sentAnswerLengthMax, watchInputLengthMax } from "./protocol.ts";
import type { Listener, Topics } from "./topics.ts";

/** Time alone can change rights, and answers that take the exact time. So everything is checked at least this often. */
export const recheckMsMax = 5 * minuteMs;
/**
 * If the client has a different answer than we expect, a commit is usually on its way. If none comes, we repeat the read after
 * this time.
 */
const disagreeMs = 2_000;
/** How often a client is told to read again if this node can't repeat its read. */
const pollMs = 15_000;

/** What all connections of a node share. */
export interface Hub {
  readonly dependencies: KernelDependencies & ReadDependencies;
  readonly registry: Registry;
  readonly checks: Checks;
  readonly topics: Topics;
  readonly cache: ReadCache;
}

/** Returns the output of a read as one client gets it. */
export type Translate = (operation: RegisteredOperation, output: JsonValue) => JsonValue;

/** A connection, as its subscriptions see it. */
export interface Subscriber {
  readonly hub: Hub;
  readonly owner: string;
  readonly claims: SessionClaims;
  readonly origin: Origin;
  /** Null for a client that only wants to hear of changes, without the new answers. */
  readonly translate: Translate | null;
  send(json: string): void;
  tell(message: LiveMessage): void;
  refuse(id: string, error: unknown): void;
}

export abstract class Subscription extends Check {
  readonly id: string;
  readonly owner: string;
  protected readonly subscriber: Subscriber;
  protected readonly operation: RegisteredOperation;
  protected readonly input: JsonObject;

  constructor(subscriber: Subscriber, id: string, read: string, input: unknown) {
    super();
    const operation = subscriber.hub.registry.byName(read);
    if (operation?.kind !== "read" || operation.policy === systemOnly)
      throw new Refusal("not_found", `There is no read named ${read}.`);
    if (!canBeWatched(operation))
      throw new Refusal("failed_precondition", `${read} takes too long to be watched.`);
    if (JSON.stringify(input).length > watchInputLengthMax)
      throw new Refusal(
        "too_large",
        `The input of a watch can have up to ${watchInputLengthMax} characters.`,
      );
    this.id = id;
    this.owner = subscriber.owner;
    this.subscriber = subscriber;
    this.operation = operation;
    this.input = parseInput(operation.input, input as JsonObject) as JsonObject;
  }

  failed(error: unknown): void {
    this.subscriber.refuse(this.id, error);
  }

  start(): void {
    this.subscriber.hub.checks.start(this);
  }

  end(): void {
    this.subscriber.hub.checks.end(this);
  }

  protected planned(): PlannedRead {
    const { hub, claims, origin } = this.subscriber;
    const now = hub.dependencies.clock.now();
    return {
      operation: this.operation.name,
      input: this.input,
      claims,
      internalActor: null,
      now,
      origin,
      atLeast: null,
    };
  }
}

/** Follows one read. It only notifies the client if this person's answer differs, so no one learns about changes that they can't see. */
export class Watch extends Subscription {
  /** The answer that the client has or was told about. Null for a refusal. */
  digest: string | null = null;
  #isPolling = false;

  /** Continues from an earlier watch if it's the same read. Returns whether it is. */
  takeDigestOf({ operation, input, digest }: Watch): boolean {
    if (operation !== this.operation || JSON.stringify(input) !== JSON.stringify(this.input)) return false;
    if (digest !== this.digest) this.subscriber.hub.checks.touchAfter(this, disagreeMs);
    this.digest = digest;
    return true;
  }

  /** Whether the client is known to have the answer of the snapshot with this stamp. A run under way could tell it an older one. */
  isCurrent(stamp: SnapshotStamp): boolean {
    return this.running === null && this.subscriber.hub.cache.isCurrent(this.planned(), this.digest, stamp);
  }

  override start(): void {
    const { cache, checks } = this.subscriber.hub;
    const planned = this.planned();
    const handed = cache.handOver(planned, this.digest);
    if (handed === null) super.start();
    else {
      checks.resume(this, handed.dependencies);
      this.#recheck(handed, planned.now);
    }
  }

  #recheck({ validUntil }: Watched, now: number): void {
    if (validUntil < Infinity)
      this.subscriber.hub.checks.touchAfter(this, Math.min(validUntil - now, recheckMsMax));
  }

  async read(found: Dependency[]): Promise<void> {
    const { dependencies, cache } = this.subscriber.hub;
    if (dependencies.hasSearchAndModels === false && this.operation.prepareRead !== null) return this.#poll();
    const planned = this.planned();
    // A digest that the client reports during the run can belong to a newer answer than ours.
    const replaces = this.digest;
    const answer = await cache
      .repeat(dependencies, this.operation, planned, found)
      .catch((error: unknown) => {
        const refusal = asRefusal(error);
        if (refusal === null || refusal.kind === "unauthenticated") throw error;
        return null;
      });
    const watched = answer?.serialized ?? null;
    if (watched !== null) this.#recheck(watched, planned.now);
    const digest = watched?.digest ?? null;
    if (digest === this.digest || this.isEnded) return;
    this.digest = digest;
    const position = positionText(
      answer?.position ?? dependencies.store.status().position,
      dependencies.store,
    );
    const output = watched === null ? undefined : this.#outputToSend(watched);
    const sent = output !== undefined && replaces !== null && { answer: { output, replaces } };
    this.subscriber.tell({ type: "changed", id: this.id, digest, position, ...sent });
  }

  /**
   * The output to send along with a change. Undefined if the client must request it, because only a request gives it the
   * addresses of files and the current time.
   */
  #outputToSend({ json }: Serialized): JsonValue | undefined {
    const { returns, clockFields } = this.operation;
    if (returns !== null || clockFields.length > 0 || json.length > sentAnswerLengthMax) return undefined;
    return this.subscriber.translate?.(this.operation, JSON.parse(json) as JsonValue);
  }

  /**
   * Tells the client to read again at regular intervals, for reads that need a search index or model files that this node lacks.
   * The timing follows only the clock, so it reveals nothing. A client whose answer has changed reports that, and is then asked
   * again after `disagreeMs`.
   */
  #poll(): void {
    const { dependencies, checks } = this.subscriber.hub;
    checks.touchAfter(this, this.#isPolling ? pollMs : disagreeMs);
    const position = positionText(dependencies.store.status().position, dependencies.store);
    if (this.#isPolling)
      this.subscriber.tell({ type: "changed", id: this.id, digest: this.digest, position });
    this.#isPolling = true;
  }
}

export class TopicListener extends Subscription implements Listener {
  readonly topic: Topic;
  seq = 0;

  constructor(subscriber: Subscriber, channel: string) {
    const topic = subscriber.hub.topics.topicOf(channel);
    if (topic === undefined) throw new Refusal("not_found", `There is no topic named ${channel}.`);
    super(subscriber, channel, topic.read.name, { [topic.key]: channel.slice(topic.name.length + 1) });
    this.topic = topic;
  }

  async read(found: Dependency[]): Promise<void> {
    const { dependencies, cache } = this.subscriber.hub;
    await dependencies.store.read((snapshot) =>
      cache.tracer.trace(snapshot, found, (database) =>
        admit(dependencies, database, this.operation, this.planned()),
      ),
    );
  }

  send(json: string): void {
    this.subscriber.send(json);
  }

  override end(): void {
    super.end();
    this.subscriber.hub.topics.leave(this);
  }
}
