/**
 * Item-based collaborative filtering (Sarwar and others, 2001): counts what people used together. In a course, nearly
 * everyone opens nearly everything in the end, so only what they used close together in time counts.
 */

/** No signal comes from fewer people, so that none can reveal what one of them did. */
export const peopleMin = 5;

/** How many items apart two uses can be. What came before an item says less about what to take next. */
const window = { size: 8, backwardShare: 0.3 };
/** Pretends that this many more people used an item and nothing near it, so that small counts say less. */
const shrinkage = 5;
const neighborsMax = 20;

/** What the school's students did with one item. It says nothing about any single person. */
export interface ItemUse {
  readonly people: number;
  /** Other items with a strength from 0 to 1, the strongest first. */
  readonly neighbors: readonly (readonly [id: string, strength: number])[];
}

/** Takes histories one at a time, so that a job doesn't have to hold them all. */
export class CoUseCounter {
  readonly #items = new Map<
    string,
    { people: number; near: Map<string, { people: number; weight: number }> }
  >();

  /** One person's items, oldest first. Repeats are ignored. */
  add(history: readonly string[]): void {
    const ids = [...new Set(history)];
    for (const [at, id] of ids.entries()) {
      const item = this.#items.get(id) ?? { people: 0, near: new Map() };
      this.#items.set(id, item);
      item.people++;
      for (let distance = -window.size; distance <= window.size; distance++) {
        const other = ids[at + distance];
        if (other === undefined || distance === 0) continue;
        const pair = item.near.get(other) ?? { people: 0, weight: 0 };
        item.near.set(other, pair);
        pair.people++;
        pair.weight += (distance > 0 ? 1 : window.backwardShare) / Math.sqrt(Math.abs(distance));
      }
    }
  }

  /** By item. Items and pairs with fewer than `peopleMin` people are left out. */
  result(): Map<string, ItemUse> {
    const use = new Map<string, ItemUse>();
    for (const [id, { people, near }] of this.#items) {
      if (people < peopleMin) continue;
      const neighbors = [...near]
        .filter(([, pair]) => pair.people >= peopleMin)
        .map(([other, { weight }]) => [other, Number((weight / (people + shrinkage)).toFixed(3))] as const)
        .sort((one, other) => other[1] - one[1])
        .slice(0, neighborsMax);
      use.set(id, { people, neighbors });
    }
    return use;
  }
}
