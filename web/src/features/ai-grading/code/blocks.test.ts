import assert from "node:assert/strict";
import test from "node:test";
import { blocksOf } from "./blocks.ts";

test("each line is shown once, also if matching parts share it", () => {
  const parts = [
    { part: 1, firstLine: 3, lastLine: 4 },
    { part: 2, firstLine: 2, lastLine: 3 },
    { part: 3, firstLine: 4, lastLine: 4 },
  ];
  assert.deepEqual(blocksOf("a\nb\nc\nd\ne\n", parts), [
    { firstLine: 1, lines: ["a"], parts: [] },
    { firstLine: 2, lines: ["b", "c"], parts: [2] },
    { firstLine: 4, lines: ["d"], parts: [1, 3] },
    { firstLine: 5, lines: ["e"], parts: [] },
  ]);
});
