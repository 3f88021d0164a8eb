import assert from "node:assert/strict";
import test from "node:test";
import { hourMs } from "#base/time-units.ts";
import { judgeClocks } from "./clocks.ts";

function off(...aheadMs: readonly number[]): readonly number[] | null {
  const readings = aheadMs.map((ahead, index) => ({ nodeId: `n${index}`, aheadMs: ahead, marginMs: 5 }));
  const { offMs } = judgeClocks(readings);
  return offMs === null ? null : [...offMs.values()];
}

test("the clock that most others differ from is the wrong one, this node's own too", () => {
  assert.deepEqual(off(0, 300, -900), [0, 0, 0]);
  assert.deepEqual(off(0, hourMs, 40), [0, hourMs - 40, 0]);
  assert.deepEqual(off(0, hourMs, hourMs + 50), [-hourMs, 0, 0]);
  assert.deepEqual(off(0, -hourMs, 5, 10, hourMs), [0, -hourMs - 5, 0, 0, hourMs - 5]);
});

test("where most do not agree, nobody can tell which is wrong", () => {
  assert.equal(off(0, hourMs), null);
  assert.equal(off(0, hourMs, 2 * hourMs), null);
  assert.equal(off(0, 10, hourMs, hourMs), null);
  assert.equal(judgeClocks([]).offMs, null);
  const [one, other] = [0, hourMs].map((aheadMs, index) => ({ nodeId: `n${index}`, aheadMs, marginMs: 0 }));
  assert(one !== undefined && other !== undefined);
  assert.equal(judgeClocks([one, other]).apartMs, hourMs);
});

test("an answer that took long proves no difference", () => {
  const slow = { nodeId: "b", aheadMs: 6_000, marginMs: 5_000 };
  assert.equal(judgeClocks([{ nodeId: "a", aheadMs: 0, marginMs: 0 }, slow]).offMs?.get("b"), 0);
});
