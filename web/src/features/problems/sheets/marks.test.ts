import assert from "node:assert/strict";
import { test } from "node:test";
import { type Mark, newMark, removedIn } from "./marks.ts";

test("a mark counts as removed if the instructor took it out, and not if a proposal did", () => {
  const file = { strips: [], pages: [], figures: [] };
  const marks: Mark[] = [];
  for (const at of [0, 5, 9]) marks.push(newMark(marks, "problems", { at, offset: 0 }, file, 0));
  const fewer = marks.toSpliced(1, 1);
  assert.deepEqual(removedIn([marks, fewer]), [{ file: "problems", at: 5, kind: "problem" }]);
  assert.deepEqual(removedIn([marks, structuredClone(fewer)]), []);
});

test("a new mark doesn't get the id of a saved one that was removed", () => {
  const file = { strips: [], pages: [], figures: [] };
  assert.equal(newMark([], "problems", { at: 0, offset: 0 }, file, 3).markId, 4);
});
