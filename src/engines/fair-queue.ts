/**
 * A queue with a line for each caller, served round robin (Nagle, RFC 970). When it's full, the longest line loses its
 * last item, so a few callers can't keep the others out (McKenney, "Stochastic Fairness Queueing", 1990).
 */
export class FairQueue<Item> {
  readonly #sizeMax: number;
  readonly #newestFirst: boolean;
  /** The caller who is served next comes first. No line is empty. */
  readonly #lines = new Map<string, Item[]>();
  #size = 0;

  /** With `newestFirst`, items join their line at the front, so a full one loses its oldest. */
  constructor(sizeMax: number, { newestFirst = false } = {}) {
    this.#newestFirst = newestFirst;
    this.#sizeMax = sizeMax;
  }

  get size(): number {
    return this.#size;
  }

  /** Adds an item. Returns the one that has no room, which can be this one, or null. A caller gets half of the room. */
  push(caller: string, item: Item): Item | null {
    const own = this.#lines.get(caller) ?? [];
    let dropped: Item | null = null;
    if (own.length >= this.#sizeMax / 2) {
      if (!this.#newestFirst) return item;
      dropped = this.#takeAt(caller, own.length - 1);
    } else if (this.#size >= this.#sizeMax) {
      const [owner, longest] = [...this.#lines].reduce((most, each) =>
        each[1].length > most[1].length ? each : most,
      );
      if (longest.length <= own.length + 1) return item;
      dropped = this.#takeAt(owner, longest.length - 1);
    }
    if (this.#newestFirst) own.unshift(item);
    else own.push(item);
    this.#lines.set(caller, own);
    this.#size++;
    return dropped;
  }

  /** Takes the first item of the next caller who may start one, and sends that caller to the back. */
  shift(mayStart: (caller: string) => boolean = () => true): Item | null {
    for (const [caller, line] of this.#lines) {
      if (!mayStart(caller)) continue;
      this.#lines.delete(caller);
      this.#lines.set(caller, line);
      return this.#takeAt(caller, 0);
    }
    return null;
  }

  /** Removes an item if it's still waiting, and returns whether it was. */
  delete(caller: string, item: Item): boolean {
    const at = this.#lines.get(caller)?.indexOf(item) ?? -1;
    if (at >= 0) this.#takeAt(caller, at);
    return at >= 0;
  }

  /** Removes all items and returns them. */
  clear(): Item[] {
    const items = [...this.#lines.values()].flat();
    this.#lines.clear();
    this.#size = 0;
    return items;
  }

  #takeAt(caller: string, at: number): Item | null {
    const line = this.#lines.get(caller) ?? [];
    const [item = null] = line.splice(at, 1);
    if (line.length === 0) this.#lines.delete(caller);
    this.#size--;
    return item;
  }
}

/**
 * The rule of every pool and lane: the last free place is for someone who holds none. A pool of one can only take turns, so
 * it's for work that is short, or that students can't start.
 */
export function mayTakePlace({ free, held }: { readonly free: number; readonly held: number }): boolean {
  return free > (held === 0 ? 0 : 1);
}
