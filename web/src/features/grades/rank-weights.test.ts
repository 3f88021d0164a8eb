/** The ways in which people type weights by rank. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { rankWeightsIn } from "./rank-weights.ts";

test("weights by rank can be separated in any usual way", () => {
  for (const typed of ["25, 12.5, 0", "25,12.5,0", "25% 12,5% 0%", "25; 12,5; 0", "25/12.5/0"])
    assert.deepEqual(rankWeightsIn(typed), [25, 12.5, 0], typed);
  assert.deepEqual(["", "best 25", "0, 10", "10, -1"].map(rankWeightsIn), [[], null, null, null]);
});
