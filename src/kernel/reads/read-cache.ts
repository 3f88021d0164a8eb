/**
 * Avoids running a read twice: the watch that follows it reuses its dependencies, and the next request its answer or its
 * rows. `docs/design/reads.md` explains the design.
 */

import { isDeepStrictEqual } from "node:util";
import { present } from "#base/assert.ts";
import type { JsonValue } from "#base/json.ts";
import { ChangeHistory, type Dependency, type SnapshotStamp } from "#engines/store/change-history.ts";
import type { Changes } from "#engines/store/changes.ts";
import type { Database } from "#engines/store/port.ts";
import { snapshotStamp } from "#engines/store/port.ts";
import { digestOf, hashOf } from "../live/protocol.ts";
import type { CallAnswer } from "../run/call.ts";
import {
  type Admitted,
  admit,
  answerRead,
  type HandlerContext,
  type PlannedRead,
  type ReadDependencies,
} from "../run/read.ts";
import type { RegisteredOperation } from "../run/registry.ts";
import { isInHistory, Tracer } from "./dependency-tracer.ts";
import { KeptValues } from "./kept-values.ts";

const answersMemoryShare = 1 / 16;
/** A page begins to watch right after it has loaded. A later watch reads for itself. */
const handOverMsMax = 10_000;
/** The parts of a handler's context that can change without a commit, and don't say when. */
const volatile = new Set<unknown>(["origin", "cluster", "closedSince", "facts"]);

/** What a watch needs to know about an answer. */
export interface Watched {
  readonly digest: string;
  /** When to read again although nothing was committed, in milliseconds UTC. */
  readonly validUntil: number;
}

/** An answer as it's kept and sent. */
export interface Serialized extends Watched {
  readonly json: string;
  /** The hash of `json`. The digest is the same, unless it leaves out `clockFields`. */
  readonly hash: string;
}

type SerializedAnswer = CallAnswer & { readonly serialized: Serialized };

interface KeptAnswer extends Admitted {
  readonly serialized: Serialized;
  readonly readAt: number;
}

function serialize(
  operation: RegisteredOperation,
  output: JsonValue,
  now: number,
  changesAt: number,
): Serialized {
  const json = JSON.stringify(output);
  const hash = hashOf(json);
  return {
    json,
    hash,
    digest: operation.clockFields.length === 0 ? hash : digestOf(operation, output),
    validUntil: Math.min(changesAt, now + (operation.recheckMs(output as never, now) ?? Infinity)),
  };
}

export class ReadCache {
  readonly tracer = new Tracer();
  readonly answers = new KeptValues<KeptAnswer>(answersMemoryShare);
  readonly #forWatches = new KeptValues<Watched & { readonly readAt: number }>(answersMemoryShare / 4);
  /** The changes that were reported to watches so far, numbered in order. A new watch receives later changes directly. */
  readonly #told = new ChangeHistory(20_000);
  #toldCount = 0;

  constructor() {
    this.#told.record(0, null);
  }

  /** Call this whenever watches are told of a change. */
  changed(changes: Changes): void {
    this.#told.recordChanges(++this.#toldCount, changes);
  }

  /** Answers a request like `answerRead`. */
  async request(
    environment: ReadDependencies,
    operation: RegisteredOperation,
    read: PlannedRead,
    strong: boolean,
  ): Promise<CallAnswer> {
    const stamp = this.#told.stamp(this.#toldCount);
    const dependencies: Dependency[] = [];
    const run = { dependencies, isWatched: false, strong };
    const { answer, isForWatch } = await this.#run(environment, operation, read, run);
    if (isForWatch && operation.prepareRead === null) {
      const { digest, validUntil } = answer.serialized;
      const value = { digest, validUntil, readAt: read.now };
      this.#forWatches.set(keyOf(read), { value, dependencies, stamp }, 0);
    }
    return answer;
  }

  /** Answers for a watch, and adds to `dependencies`, even if it refuses. */
  async repeat(
    environment: ReadDependencies,
    operation: RegisteredOperation,
    read: PlannedRead,
    dependencies: Dependency[],
  ): Promise<SerializedAnswer> {
    return (await this.#run(environment, operation, read, { dependencies, isWatched: true, strong: false }))
      .answer;
  }

  /**
   * Like `admit`, with kept rows if the snapshot has a stamp. For streams and the slow part of commands, which check the
   * same rights again and again.
   */
  admit(...[environment, snapshot, ...call]: Parameters<typeof admit>): Promise<Admitted> {
    const check = (database: Database) => admit(environment, database, ...call);
    return snapshot[snapshotStamp] === undefined
      ? check(snapshot)
      : this.tracer.trace(snapshot, [], check, call[1].now);
  }

  /** What a new watch can take over from the request that gave its client `digest`. */
  handOver(
    read: PlannedRead,
    digest: string | null,
  ): (Watched & { readonly dependencies: readonly Dependency[] }) | null {
    const kept = this.#forWatches.get(keyOf(read), this.#told.stamp(this.#toldCount));
    if (kept === undefined || kept.value.digest !== digest) return null;
    const { readAt, validUntil } = kept.value;
    const isFresh = read.now >= readAt && read.now < Math.min(validUntil, readAt + handOverMsMax);
    return isFresh ? { digest, validUntil, dependencies: kept.dependencies } : null;
  }

  /** Whether the answer with this digest is known to be what the read would give on a snapshot with this stamp. */
  isCurrent(read: PlannedRead, digest: string | null, stamp: SnapshotStamp): boolean {
    const isSame = (kept: KeptAnswer) => kept.serialized.digest === digest && isInTime(kept, read.now);
    return this.answers.get(keyOf(read), stamp, isSame) !== undefined;
  }

  /** Drops all rows and answers from memory. No answer depends on this. */
  clear(): void {
    this.tracer.rows.clear();
    this.tracer.loads.results.clear();
    this.answers.clear();
  }

  /** For the metrics page. */
  figures(): Readonly<Record<string, number>> {
    const { rows, loads } = this.tracer;
    return {
      read_cache_hits_total: rows.hits,
      read_cache_misses_total: rows.misses,
      read_cache_answers_total: this.answers.hits,
      read_cache_bytes: rows.bytes + loads.results.bytes + this.answers.bytes + this.#forWatches.bytes,
    };
  }

  async #run(
    environment: ReadDependencies,
    operation: RegisteredOperation,
    read: PlannedRead,
    { dependencies, isWatched, strong }: { dependencies: Dependency[]; isWatched: boolean; strong: boolean },
  ): Promise<{ readonly answer: SerializedAnswer; readonly isForWatch: boolean }> {
    let stamp: SnapshotStamp | undefined;
    const store: ReadDependencies["store"] = {
      read: (work, options) =>
        environment.store.read(
          (snapshot) => {
            stamp = snapshot[snapshotStamp];
            // Without a stamp, nothing can be kept. Then only a watch has a use for the dependencies.
            return stamp === undefined && !isWatched
              ? work(snapshot)
              : this.tracer.trace(snapshot, dependencies, work, read.now);
          },
          { ...options, wantsStamp: true },
        ),
    };
    const key = keyOf(read);
    let serialized: Serialized | undefined;
    let output: JsonValue | undefined;
    // The session and the policy have been checked by now, with the present time.
    const reuse: ReadDependencies["reuse"] = async (context, handle) => {
      const { actor, found, now: clock } = context;
      const kept = stamp && this.answers.get(key, stamp, (each) => fits(each, context, read.now));
      if (kept !== undefined) {
        dependencies.push(...kept.dependencies);
        [serialized, output] = [kept.value.serialized, undefined];
        return null;
      }
      let isVolatile = false;
      const get = (target: object, name: string | symbol) => {
        isVolatile ||= volatile.has(name);
        return Reflect.get(target, name);
      };
      output = await handle(new Proxy<HandlerContext>(context, { get }));
      serialized = serialize(operation, output, read.now, clock.changesAt);
      if (stamp !== undefined && !isVolatile && !clock.isExact && dependencies.every(isInHistory)) {
        const value = { actor, found, serialized, readAt: read.now };
        const bytes = serialized.json.length + JSON.stringify([actor, found]).length;
        this.answers.set(key, { value, dependencies: [...new Set(dependencies)], stamp }, bytes);
      }
      return null;
    };
    const { position } = await answerRead({ ...environment, store, reuse }, operation, read, strong);
    const ready = present(serialized, "a read that isn't refused has an answer");
    const answer = {
      position,
      replayed: false,
      serialized: ready,
      get output(): JsonValue {
        output ??= JSON.parse(ready.json) as JsonValue;
        return output;
      },
    };
    return { answer, isForWatch: stamp !== undefined && stamp.isOfReplica !== true };
  }
}

/** Whether the cached answer was made for the same actor and rights, and is still valid now. */
function fits(kept: KeptAnswer, { actor, found }: Admitted, now: number): boolean {
  return isInTime(kept, now) && isDeepStrictEqual(kept.actor, actor) && isDeepStrictEqual(kept.found, found);
}

/** Whether the cached answer is still valid at `now`: no point in time that the read checked has passed since it ran. */
function isInTime({ readAt, serialized }: KeptAnswer, now: number): boolean {
  return now >= readAt && now < serialized.validUntil;
}

function keyOf({ claims, operation, input }: PlannedRead): string {
  return `${claims?.sessionId} ${operation} ${JSON.stringify(input)}`;
}
