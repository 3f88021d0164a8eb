import assert from "node:assert/strict";
import { test } from "node:test";
import { pairFiles } from "./test-files.ts";

test("inputs find their outputs in the usual layouts, and other files are named", () => {
  const paths =
    `10.in 10.ans 2.in 2.out input/input00.txt output/output00.txt big_input.txt big_expected_output.txt
    out-of-range.in out-of-range.out alone.in main.py lost.out`.split(/\s+/);
  const { pairs, unused } = pairFiles(paths.map((path) => ({ path })));
  assert.deepEqual(
    pairs.map(({ input, expected }) => `${input.path} ${expected?.path}`),
    [
      "2.in 2.out",
      "10.in 10.ans",
      "alone.in undefined",
      "big_input.txt big_expected_output.txt",
      "input/input00.txt output/output00.txt",
      "out-of-range.in out-of-range.out",
    ],
  );
  assert.deepEqual(unused, [{ path: "lost.out" }, { path: "main.py" }]);
});
