import assert from "node:assert/strict";
import { test } from "node:test";
import { HeapLimit } from "./memory.ts";

function heapWith(bytes: { needed: number; cached: number; garbage: number }) {
  const state = { ...bytes, now: 0, collections: 0, warnings: 0 };
  const heap = {
    usedBytes: () => state.needed + state.cached + state.garbage,
    collect: () =>
      void Object.assign(state, { garbage: 0, now: state.now + 10, collections: state.collections + 1 }),
    now: () => state.now,
  };
  const limit = new HeapLimit(100, heap, () => state.warnings++);
  limit.add({ clear: () => Object.assign(state, { garbage: state.cached, cached: 0 }) });
  return { state, limit };
}

test("garbage goes first, then the caches, and only then is memory short", () => {
  const outcome = (needed: number, garbage: number) => {
    const { state, limit } = heapWith({ needed, cached: 30, garbage });
    return [limit.isShort(), state.collections, state.cached];
  };
  assert.deepEqual(outcome(40, 30), [false, 0, 30]);
  assert.deepEqual(outcome(40, 31), [false, 1, 30]);
  assert.deepEqual(outcome(60, 31), [false, 2, 0]);
  assert.deepEqual(outcome(81, 31), [true, 2, 0]);
});

test("a full process rests between collections, warns once, and recovers when people leave", () => {
  const { state, limit } = heapWith({ needed: 101, cached: 0, garbage: 0 });
  assert.deepEqual([limit.isShort(), limit.isShort(), state.collections], [true, true, 2]);
  state.now += 1_000;
  assert.deepEqual([limit.isShort(), state.collections, state.warnings], [true, 4, 1]);
  Object.assign(state, { needed: 50, garbage: 40, now: state.now + 1_000 });
  assert.equal(limit.isShort(), false);
});
