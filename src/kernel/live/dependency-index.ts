/** Finds who depends on a commit, without looking at everyone. */
import type { Dependency } from "#engines/store/change-history.ts";
import { anyTable, keyNumber } from "#engines/store/changes.ts";

/** The keys of a commit as numbers. */
export type Touched = ReadonlySet<number>;

/** A dependency as numbers. Most have a single key. */
type Packed = number | readonly (readonly number[])[];

export function touchedBy(keys: readonly string[]): Touched {
  return new Set([anyTable, ...keys].map(keyNumber));
}

export class DependencyIndex<Item> {
  readonly #byKey = new Map<number, Set<Item>>();
  readonly #dependencies = new Map<Item, readonly Packed[]>();
  readonly #given = new Map<Item, readonly Dependency[]>();

  items(): Iterable<Item> {
    return this.#dependencies.keys();
  }

  /** Replaces what `item` depends on. */
  set(item: Item, dependencies: readonly Dependency[]): void {
    // A read whose rows all came from the cache has the very same dependency objects as before, so there is nothing to update.
    const before = this.#given.get(item);
    if (before?.length === dependencies.length && before.every((each, at) => each === dependencies[at]))
      return;
    this.#given.set(item, dependencies);
    this.#unlist(item);
    const packed = [...new Set([...new Set(dependencies)].map((dependency) => this.#pack(dependency)))];
    this.#dependencies.set(item, packed);
    for (const key of packed.flatMap(listedUnder))
      this.#byKey.set(key, (this.#byKey.get(key) ?? new Set<Item>()).add(item));
  }

  delete(item: Item): void {
    this.#unlist(item);
    this.#dependencies.delete(item);
    this.#given.delete(item);
  }

  affectedBy(touched: Touched): Item[] {
    const candidates = new Set([...touched].flatMap((key) => [...(this.#byKey.get(key) ?? [])]));
    return [...candidates].filter((item) => this.isAffected(item, touched));
  }

  isAffected(item: Item, touched: Touched): boolean {
    const has = (key: number) => touched.has(key);
    return (this.#dependencies.get(item) ?? []).some((packed) =>
      typeof packed === "number" ? has(packed) : packed.every((keys) => keys.some(has)),
    );
  }

  #unlist(item: Item): void {
    for (const key of this.#dependencies.get(item)?.flatMap(listedUnder) ?? []) {
      const items = this.#byKey.get(key);
      items?.delete(item);
      if (items?.size === 0) this.#byKey.delete(key);
    }
  }

  /** Puts the list of keys with the fewest dependents first: usually that of the person, not of the course. */
  #pack({ keys: lists }: Dependency): Packed {
    const [first = []] = lists;
    if (lists.length === 1) return (first.length === 1 ? first[0] : undefined) ?? lists;
    const crowd = (keys: readonly number[]) =>
      keys.reduce((sum, key) => sum + 1 + (this.#byKey.get(key)?.size ?? 0), 0);
    return lists.toSorted((a, b) => crowd(a) - crowd(b));
  }
}

/** The keys under which a dependency is indexed. A commit must match every list, so indexing the first list is enough. */
function listedUnder(packed: Packed): number | readonly number[] {
  return typeof packed === "number" ? packed : (packed[0] ?? []);
}
