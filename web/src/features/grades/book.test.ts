import assert from "node:assert/strict";
import { test } from "node:test";
import { type Cell, type Column, takesZeroForMissing } from "./book.ts";

test("a 0 that is typed for a student without a paper is temporary, also on the exam's day", () => {
  const takes = (cell: Partial<Cell>, isInPerson: boolean) =>
    takesZeroForMissing(
      { points: null, isMissing: false, ...cell } as Cell,
      { work: { isInPerson } } as Column,
    );
  assert.equal(takes({}, true), true);
  assert.equal(takes({ isToGrade: true }, true), false);
  assert.equal(takes({ points: 7 }, true), false);
  assert.equal(takes({}, false), false);
});
