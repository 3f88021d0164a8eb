import assert from "node:assert/strict";
import { test } from "node:test";
import { boxesIn } from "./answer-boxes.ts";

test("a box belongs to the region around it, and may stick out a little above and below", () => {
  const region = { page: 1, left: 50, top: 100, right: 300, bottom: 200 };
  const inside = { left: 60, top: 110, right: 70, bottom: 120 };
  for (const [change, belongs] of [
    [{}, true],
    [{ left: 50, right: 300 }, true],
    [{ top: 98, bottom: 202 }, true],
    [{ top: 97 }, false],
    [{ bottom: 203 }, false],
    [{ left: 49 }, false],
    [{ right: 301 }, false],
  ] as const) {
    const box = { ...inside, ...change };
    assert.deepEqual(boxesIn(region, [{ ...box, page: 1 }]), belongs ? [box] : [], JSON.stringify(change));
  }
  assert.deepEqual(boxesIn(region, [{ ...inside, page: 2 }]), []);
  assert.deepEqual(boxesIn(undefined, [{ ...inside, page: 1 }]), []);
});
