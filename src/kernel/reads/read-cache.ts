/**
 * Lets a read run once: the watch that follows it takes over its dependencies, and the next request its answer or its
 * rows. `docs/design/reads.md` explains the design.
 */
import { isDeepStrictEqual } from "node:util";
import type { JsonValue } from "#base/json.ts";
import { ChangeHistory, type Dependency, type SnapshotStamp } from "#engines/store/change-history.ts";
import type { Changes } from "#engines/store/changes.ts";
import { snapshotStamp } from "#engines/store/port.ts";
import { digestOf } from "../live/protocol.ts";
import type { CallAnswer } from "../run/call.ts";
import { type Admitted, answerRead, type PlannedRead, type ReadDependencies } from "../run/read.ts";
import type { RegisteredOperation } from "../run/registry.ts";
import { isInHistory, Tracer } from "./dependency-tracer.ts";
import { KeptValues } from "./kept-values.ts";

const answerBytesMax = 16 << 20;
/** A page begins to watch right after it has loaded. A later watch reads for itself. */
const handOverMsMax = 10_000;
/** The parts of a handler's context that can change without a commit. */
const volatile = new Set<unknown>(["now", "origin", "cluster", "closedSince", "facts"]);

/** What a watch needs to know about an answer. */
export interface Watched {
  readonly digest: string;
  /** When to read again although nothing was committed, in milliseconds UTC. */
  readonly validUntil: number;
}

/** What a watch needs to know about `output`, which was read at `now`. */
export function watchedOf(operation: RegisteredOperation, output: JsonValue, now: number): Watched {
  const validUntil = now + (operation.recheckMs(output as never, now) ?? Infinity);
  return { digest: digestOf(operation, output), validUntil };
}

export class ReadCache {
  readonly tracer = new Tracer();
  readonly #answers = new KeptValues<Admitted & { readonly json: string }>(answerBytesMax);
  readonly #forWatches = new KeptValues<Watched & { readonly readAt: number }>(answerBytesMax);
  /** The changes that watches have been told, by their number. A new watch will hear the later ones itself. */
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
    const { answer, isTraced } = await this.#run(environment, operation, read, run);
    if (isTraced && operation.prepareRead === null) {
      const value = { ...watchedOf(operation, answer.output, read.now), readAt: read.now };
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
  ): Promise<CallAnswer> {
    return (await this.#run(environment, operation, read, { dependencies, isWatched: true, strong: false }))
      .answer;
  }

  /** What a new watch can take over from the request that gave its client `digest`. */
  handOver(
    read: PlannedRead,
    digest: string | null,
  ): (Watched & { readonly dependencies: readonly Dependency[] }) | null {
    const kept = this.#forWatches.get(keyOf(read), this.#told.stamp(this.#toldCount));
    if (kept === undefined || kept.value.digest !== digest) return null;
    const { readAt, validUntil } = kept.value;
    const isInTime = read.now >= readAt && read.now < Math.min(validUntil, readAt + handOverMsMax);
    return isInTime ? { digest, validUntil, dependencies: kept.dependencies } : null;
  }

  /** Drops all rows and answers from memory. No answer depends on this. */
  clear(): void {
    this.tracer.rows.clear();
    this.#answers.clear();
  }

  /** For the metrics page. */
  figures(): Readonly<Record<string, number>> {
    const { rows } = this.tracer;
    return {
      read_cache_hits_total: rows.hits,
      read_cache_misses_total: rows.misses,
      read_cache_bytes: rows.bytes + this.#answers.bytes + this.#forWatches.bytes,
    };
  }

  async #run(
    environment: ReadDependencies,
    operation: RegisteredOperation,
    read: PlannedRead,
    { dependencies, isWatched, strong }: { dependencies: Dependency[]; isWatched: boolean; strong: boolean },
  ): Promise<{ readonly answer: CallAnswer; readonly isTraced: boolean }> {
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
    // The session and the policy have been checked by now, with the present time.
    const reuse: ReadDependencies["reuse"] = async (context, handle) => {
      if (stamp === undefined) return handle(context);
      const { actor, found } = context;
      const key = keyOf(read);
      const kept = this.#answers.get(key, stamp);
      if (kept !== undefined && isDeepStrictEqual([kept.value.actor, kept.value.found], [actor, found])) {
        dependencies.push(...kept.dependencies);
        return JSON.parse(kept.value.json);
      }
      let isVolatile = false;
      const get = (target: object, name: string | symbol) => {
        isVolatile ||= volatile.has(name);
        return Reflect.get(target, name);
      };
      const output = await handle(new Proxy<Admitted>(context, { get }));
      if (!isVolatile && dependencies.every(isInHistory)) {
        const json = JSON.stringify(output);
        const bytes = json.length + JSON.stringify([actor, found]).length;
        this.#answers.set(
          key,
          { value: { actor, found, json }, dependencies: [...dependencies], stamp },
          bytes,
        );
      }
      return output;
    };
    const answer = await answerRead({ ...environment, store, reuse }, operation, read, strong);
    return { answer, isTraced: stamp !== undefined };
  }
}

function keyOf({ claims, operation, input }: PlannedRead): string {
  return `${claims?.sessionId} ${operation} ${JSON.stringify(input)}`;
}
