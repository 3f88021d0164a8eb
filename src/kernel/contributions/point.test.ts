import assert from "node:assert/strict";
import { test } from "node:test";
import { contributionPoint, stillGrowing } from "./point.ts";

test("a list of slices is searched once, unless it's still growing", () => {
  const point = contributionPoint<number>();
  let searches = 0;
  const slices = [
    {
      name: "counting",
      get contributes() {
        return [point(++searches), contributionPoint<number>()(0)];
      },
    },
  ];
  stillGrowing.add(slices);
  assert.deepEqual([point.of(slices), point.of(slices)], [[1], [2]]);
  stillGrowing.delete(slices);
  point.of(slices).push(0);
  assert.deepEqual(point.of(slices), [3]);
});
