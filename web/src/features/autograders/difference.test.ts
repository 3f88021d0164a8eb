import assert from "node:assert/strict";
import { test } from "node:test";
import { comparedLines, labelsOf } from "./difference.ts";

const difference = { input: "", expected: "pi 3.14\ne 2.72", actual: "pi 3.1416\ne 2.5", firstLine: 1 };

test("a line within the tolerance isn't marked, and each side keeps its own numbers", () => {
  const marked = (tolerance: number) =>
    Object.values(comparedLines({ ...difference, tolerance })).map((side) =>
      side.map(({ line, isChanged }) => (isChanged ? `[${line}]` : line)).join(),
    );
  assert.deepEqual(marked(0.01), ["pi 3.14,[e 2.72]", "pi 3.1416,[e 2.5]"]);
  assert.deepEqual(marked(0), ["[pi 3.14],[e 2.72]", "[pi 3.1416],[e 2.5]"]);
});

test("a test of a function has a call in place of an input", () => {
  assert.equal(labelsOf({ ...difference, isForFunction: true }).input, "tests.call");
  assert.equal(labelsOf(difference).input, "tests.input");
});
