/** Finds rooms by their codes. Thousands of clients send the same code within a second, so they share one lookup. */
import type { Clock } from "#base/clock.ts";
import { type Database, type Store, tablesOf } from "#engines/store/port.ts";
import type { Room } from "../declare/room.ts";

/** An answer is kept until the next commit, and no longer than this, because we may hear late of other nodes' commits. */
const keptMsMax = 250;

type Found = Awaited<ReturnType<NonNullable<Room["findByCode"]>>>;

export class Codes {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #lookups = new Map<string, Promise<Found>>();
  readonly close: () => void;
  #keptUntil = 0;

  constructor({ store, clock }: { readonly store: Store; readonly clock: Clock }) {
    this.#store = store;
    this.#clock = clock;
    this.close = store.onCommit(() => this.#lookups.clear());
  }

  /** The room with this code, or null. */
  async find(room: Room, code: string): Promise<Found> {
    const now = this.#clock.monotonic();
    if (now >= this.#keptUntil) {
      this.#lookups.clear();
      this.#keptUntil = now + keptMsMax;
    }
    const key = `${room.name} ${code}`;
    const lookup = this.#lookups.get(key) ?? this.#lookUp(room, code);
    this.#lookups.set(key, lookup);
    let found: Found = null;
    try {
      found = await lookup;
      return found;
    } finally {
      if (found === null) this.#lookups.delete(key);
    }
  }

  async #lookUp(room: Room, code: string): Promise<Found> {
    const find = async (database: Database) =>
      (await room.findByCode?.(tablesOf<never>(database), code, this.#clock.now())) ?? null;
    const { value } = await this.#store.read(find);
    if (value !== null || this.#store.cluster === null) return value;
    // The room may just have been created on another node.
    return (await this.#store.read(find, { strong: true })).value;
  }
}
