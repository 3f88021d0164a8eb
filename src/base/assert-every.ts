/** For tests. `assert(list.every(…))` passes for an empty list, and doesn't say which item failed. */
import assert from "node:assert/strict";
import { inspect } from "node:util";

/** Asserts that there are items, and that each passes. A failure shows those that don't. */
export function assertEvery<Item>(
  items: readonly Item[],
  passes: (item: Item, at: number) => unknown,
  message = `every item passes ${passes}`,
): void {
  assert(items.length > 0, `The list is empty. Expected: ${message}`);
  const failed = items.filter((item, at) => !passes(item, at));
  assert(failed.length === 0, `Expected: ${message}\nThese don't: ${inspect(failed, { depth: 4 })}`);
}
