/**
 * Remembers when each key (see `Changes`) was last touched, so that a cache can ask whether two snapshots have the same
 * rows. Nothing has to be found and deleted at a commit. Whenever it can't be sure, the answer is no.
 */
import { anyTable, type Changes, keyNumber } from "./changes.ts";

/** Some rows of one table. */
export interface Dependency {
  readonly table: string;
  /** A commit can only affect them if it has a key from each of these lists. The keys are `keyNumber`s. */
  readonly keys: readonly (readonly number[])[];
}

/** A state of the database. Within an epoch, a higher version includes everything that a lower one does. */
export interface Stamp {
  readonly epoch: symbol;
  readonly version: number;
}

/** The state that a snapshot sees, with the history to compare it to others. */
export interface SnapshotStamp extends Stamp {
  readonly history: Pick<ChangeHistory, "isUnchanged">;
  /** Set for a snapshot of a read replica, which may lack commits that this node has already heard of. */
  readonly isOfReplica?: true;
}

const anyTableKey = keyNumber(anyTable);

export class ChangeHistory {
  readonly #keysMax: number;
  #epoch = Symbol("epoch");
  /** We know every change after the first of these versions, up to the second. */
  #from = Infinity;
  #to = -Infinity;
  /** Versions by key, in two generations, so that old ones can be forgotten together. */
  #recent = new Map<number, number>();
  #older = new Map<number, number>();
  #recentFrom = Infinity;

  /** It remembers between `keysMax` keys and twice as many. */
  constructor(keysMax = 200_000) {
    this.#keysMax = keysMax;
  }

  /** Call this with everything that has changed since the last call. Null makes all earlier stamps worthless. */
  record(version: number, keys: Iterable<number> | null): void {
    if (keys === null || version < this.#to || this.#from === Infinity) {
      this.#epoch = Symbol("epoch");
      this.#recent.clear();
      this.#older.clear();
      this.#from = this.#recentFrom = this.#to = version;
      return;
    }
    if (this.#recent.size >= this.#keysMax) {
      [this.#older, this.#recent] = [this.#recent, new Map()];
      [this.#from, this.#recentFrom] = [this.#recentFrom, this.#to];
    }
    for (const key of keys) this.#recent.set(key, version);
    this.#recent.set(anyTableKey, version);
    this.#to = version;
  }

  recordChanges(version: number, changes: Changes): void {
    this.record(version, changes?.map(keyNumber) ?? null);
  }

  stamp(version: number): SnapshotStamp {
    return { history: this, epoch: this.#epoch, version };
  }

  /** Whether these rows are certainly the same in both states. Either can be the earlier one. */
  isUnchanged(dependencies: readonly Dependency[], one: Stamp, other: Stamp): boolean {
    if (one.epoch !== this.#epoch || other.epoch !== this.#epoch) return false;
    if (one.version === other.version) return true;
    const since = Math.min(one.version, other.version);
    if (since < this.#from || Math.max(one.version, other.version) > this.#to) return false;
    const hasChanged = (key: number) => (this.#recent.get(key) ?? this.#older.get(key) ?? since) > since;
    return !isAffected(dependencies, hasChanged);
  }
}

/** Whether commits with these keys can have changed any of these rows. */
export function isAffected(
  dependencies: readonly Dependency[],
  hasChanged: (key: number) => boolean,
): boolean {
  return dependencies.some(({ keys }) => keys.every((list) => list.some(hasChanged)));
}
