/** A cache of what was read from the store. It only returns what a snapshot would still find there. */
import { LRUCache } from "lru-cache";
import { minuteMs } from "#base/time-units.ts";
import { cacheWithShare } from "#base/workers/memory.ts";
import type { Dependency, SnapshotStamp, Stamp } from "#engines/store/change-history.ts";

/** Limits how long a change goes unnoticed that someone made with SQL, past Lyceum. */
const keptMsMax = 10 * minuteMs;
/** One value can take this share of the room. A page of a gradebook has several hundred kilobytes. */
const shareMax = 1 / 8;

export interface Kept<Value> {
  readonly value: Value;
  readonly dependencies: readonly Dependency[];
  /** The latest state of the store in which the value is known to be right. */
  stamp: Stamp;
}

export class KeptValues<Value> {
  readonly #entries: LRUCache<string, Kept<Value>>;
  hits = 0;
  misses = 0;

  /** `memoryShare` is of the process's memory. */
  constructor(memoryShare: number) {
    this.#entries = cacheWithShare(
      memoryShare,
      (maxSize) => new LRUCache<string, Kept<Value>>({ maxSize, ttl: keptMsMax, ttlResolution: 0 }),
    );
  }

  get bytes(): number {
    return this.#entries.calculatedSize;
  }

  get(key: string, snapshot: SnapshotStamp, fits?: (value: Value) => boolean): Kept<Value> | undefined {
    const kept = this.#entries.get(key);
    if (
      kept === undefined ||
      !snapshot.history.isUnchanged(kept.dependencies, kept.stamp, snapshot) ||
      fits?.(kept.value) === false
    ) {
      this.misses++;
      return undefined;
    }
    if (snapshot.version > kept.stamp.version) kept.stamp = plain(snapshot);
    this.hits++;
    return kept;
  }

  /** Returns false if the value is too large to keep, or if the snapshot's rows may differ from those of its stamp. */
  set(key: string, kept: Kept<Value> & { readonly stamp: SnapshotStamp }, valueBytes: number): boolean {
    const { stamp } = kept;
    if (!stamp.history.isUnchanged(kept.dependencies, stamp, stamp)) return false;
    let size = 256 + key.length + valueBytes;
    for (const { keys } of kept.dependencies) for (const list of keys) size += 128 + 8 * list.length;
    if (size > this.#entries.maxSize * shareMax) return false;
    this.#entries.set(key, { ...kept, stamp: plain(stamp) }, { size });
    return true;
  }

  clear(): void {
    this.#entries.clear();
  }
}

/** Copies a stamp without the history of changes that a replica's snapshot carries in it. */
function plain({ epoch, version }: Stamp): Stamp {
  return { epoch, version };
}
