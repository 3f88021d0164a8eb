import assert from "node:assert/strict";
import { test } from "node:test";
import { averagesOf, binsOf } from "./statistics.ts";

test("a grade on a limit is in the higher bar, and full marks and extra credit are in the last", () => {
  const counts = binsOf([0, 2.09, 2.1, 6.3, 7, 9], 7).map(({ count }) => count);
  assert.deepEqual(counts, [1, 0, 1, 1, 0, 0, 0, 0, 0, 3]);
});

test("the median of an even number of grades is between the middle two", () => {
  assert.deepEqual([averagesOf([1, 2, 4, 9]), averagesOf([])], [{ mean: 4, median: 3 }, null]);
});
