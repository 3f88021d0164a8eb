/**
 * Lets reads share what a loader has made of its rows (see `oncePerSnapshot`). The reads of one page all ask for the same
 * session, enrollment and activities. The first one loads each, and the others wait for it and take the result.
 */
import type { Dependency, SnapshotStamp } from "#engines/store/change-history.ts";
import { KeptValues } from "./kept-values.ts";

const memoryShare = 1 / 32;

/** A result, and the rows that it was made of. */
interface Loaded<Result> {
  readonly value: Result;
  readonly dependencies: readonly Dependency[];
  /** False if the store's history wouldn't show a change of those rows. */
  readonly canBeKept: boolean;
}

export class SharedLoads {
  readonly results = new KeptValues<unknown>(memoryShare);
  readonly #running = new Map<string, Promise<unknown>>();

  /** What `load` returns on the snapshot with this stamp. A result that is shared is frozen. */
  async get<Result>(
    key: string,
    stamp: SnapshotStamp,
    load: () => Promise<Loaded<Result>>,
  ): Promise<Omit<Loaded<Result>, "canBeKept">> {
    const running = this.#running.get(key);
    // If that read fails, this one finds out for itself.
    if (running !== undefined) await running.catch(() => undefined);
    const kept = this.results.get(key, stamp);
    if (kept !== undefined) return { value: kept.value as Result, dependencies: kept.dependencies };
    const loading = load().then((loaded) => {
      const { value, dependencies, canBeKept } = loaded;
      if (canBeKept) this.results.set(key, { value, dependencies, stamp }, freeze(value));
      return loaded;
    });
    this.#running.set(key, loading);
    return loading.finally(() => this.#running.delete(key));
  }
}

/**
 * Makes a change of a shared result fail, instead of reaching other people's reads. Returns an estimate of its bytes. That's
 * infinite for a function or for bytes, which can't be frozen, so that they aren't kept. A Map or Set can still gain or lose
 * entries, so a loader that returns one must give it a read-only type.
 */
function freeze(value: unknown): number {
  if (typeof value === "string") return 32 + value.length;
  if (typeof value === "function" || ArrayBuffer.isView(value)) return Infinity;
  if (typeof value !== "object" || value === null) return 16;
  let bytes = 48;
  for (const part of value instanceof Map || value instanceof Set ? value : Object.values(value))
    bytes += freeze(part);
  Object.freeze(value);
  return bytes;
}
