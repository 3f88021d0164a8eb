/**
 * How slices work together without knowing each other. A contribution point is a typed list: any slice adds to it
 * under `contributes` in its `slice.ts`, and another one reads it.
 */

/** One entry for a contribution point. Only that point can read it. */
export interface Contribution {
  readonly point: symbol;
  readonly value: unknown;
}

/** The slices of a school, as far as contribution points need them. */
export type Contributors = readonly {
  readonly name: string;
  readonly contributes?: readonly Contribution[];
}[];

export interface ContributionPoint<Value> {
  /** Declares an entry. It counts once it is in a slice's `contributes`. */
  (value: Value): Contribution;
  /** All entries, in the order of the slices. Don't keep them: a new slice adds its own when a rolling update ends. */
  of(slices: Contributors): Value[];
}

/**
 * Lists of slices that can still get new slices, so their contributions aren't cached. All other lists are only searched once,
 * because every request asks several points.
 */
export const stillGrowing = new WeakSet<Contributors>();

/** Declares a contribution point: `export const searchable = contributionPoint<IndexedKind>()`. */
export function contributionPoint<Value>(): ContributionPoint<Value> {
  const point = Symbol();
  const known = new WeakMap<Contributors, readonly Value[]>();
  function of(slices: Contributors): Value[] {
    let values = known.get(slices);
    if (values === undefined) {
      values = slices
        .flatMap(({ contributes = [] }) => contributes.filter((each) => each.point === point))
        .map((each) => each.value as Value);
      if (!stillGrowing.has(slices)) known.set(slices, values);
    }
    return [...values];
  }
  return Object.assign((value: Value) => ({ point, value }), { of });
}

/** Asks each source and joins the answers. One after the other, because they share a snapshot. */
export async function gather<Source, Item>(
  sources: readonly Source[],
  ask: (source: Source) => Promise<Iterable<Item>>,
): Promise<Item[]> {
  const items: Item[] = [];
  for (const source of sources) for (const item of await ask(source)) items.push(item);
  return items;
}
