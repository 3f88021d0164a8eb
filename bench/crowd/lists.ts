/** Reads long lists from a school, works through them, and sums them up. */
import type { JsonObject } from "#base/json.ts";

export type Caller = <Output>(operation: string, input: JsonObject) => Promise<Output>;

/** Does this for each item, a few at a time. */
export async function inTurn<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<unknown>,
  together = 8,
): Promise<void> {
  const waiting = items.values();
  const workers = Array.from({ length: together }, async () => {
    for (const item of waiting) await work(item);
  });
  await Promise.all(workers);
}

/** All items of a list that comes in pages. */
export async function allItems<Item>(call: Caller, operation: string, input: JsonObject): Promise<Item[]> {
  const items: Item[] = [];
  for (let cursor: string | null = null; ;) {
    const page: { items: Item[]; nextCursor: string | null } = await call(operation, {
      ...input,
      limit: 100,
      ...(cursor !== null && { cursor }),
    });
    items.push(...page.items);
    if (page.nextCursor === null) return items;
    cursor = page.nextCursor;
  }
}

/** Each different text once, with how often it occurs: "3 home, 1 course". */
export function counted(names: readonly string[]): string {
  return [...Map.groupBy(names, (name) => name)].map(([name, { length }]) => `${length} ${name}`).join(", ");
}
