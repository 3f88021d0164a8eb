import assert from "node:assert/strict";
import { test } from "node:test";
import { withEvenPoints } from "./even-points.ts";

const tests = (...points: string[]) => points.map((each) => ({ points: each }));

test("tests share the points exactly when one is added or removed", () => {
  const three = withEvenPoints(tests("50", "50"), tests("50", "50", "1"), 100);
  assert.deepEqual(three, tests("33.34", "33.33", "33.33"));
  assert.deepEqual(withEvenPoints(three, three.slice(1), 100), tests("50", "50"));
});

test("points that someone has typed stay as they are", () => {
  assert.deepEqual(withEvenPoints(tests("60", "40"), tests("60", "40", "1"), 100), tests("60", "40", "1"));
});
