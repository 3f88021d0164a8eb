/** Splits a long list, so that no query, transaction or request gets too large. */

/** The items in order, `size` at a time. Only the last batch can be shorter, and an empty list has none. */
export function* batchesOf<Item>(items: readonly Item[], size: number): Generator<Item[]> {
  for (let start = 0; start < items.length; start += size) yield items.slice(start, start + size);
}
