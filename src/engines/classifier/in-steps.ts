import { setImmediate } from "node:timers/promises";

/** About 10 ms of work on examples. */
const itemsPerStep = 100;

/** Like `map`, but requests get their turn in between. Thousands of examples would stall the node. */
export async function mapInSteps<Item, Result>(
  items: readonly Item[],
  work: (item: Item, at: number) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const [at, item] of items.entries()) {
    if (at > 0 && at % itemsPerStep === 0) await setImmediate();
    results.push(work(item, at));
  }
  return results;
}
