import assert from "node:assert/strict";
import { test } from "node:test";
import { type Mark, newMark, removedIn } from "./marks.ts";

test("a mark counts as removed if the instructor took it out, and not if a proposal did", () => {
  const file = { strips: [], pages: [], figures: [] };
  const marks: Mark[] = [];
  for (const at of [0, 5, 9]) marks.push(newMark(marks, "problems", { at, offset: 0 }, file));
  const fewer = marks.toSpliced(1, 1);
  assert.deepEqual(removedIn([marks, fewer]), [{ file: "problems", at: 5, kind: "problem" }]);
  assert.deepEqual(removedIn([marks, structuredClone(fewer)]), []);
});
