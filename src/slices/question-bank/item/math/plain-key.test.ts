import assert from "node:assert/strict";
import { test } from "node:test";
import { isPlainKey } from "./plain-key.ts";

test("numbers, fractions and sums of simple terms are plain", () => {
  const keys = ["12", "-0.5", "3/4", "x", " y = 2x^2 - 3*x + 1/2"];
  assert.deepEqual(keys.filter(isPlainKey), keys);
});

test("a key that can be read in two ways isn't", () => {
  const keys = [
    "",
    "N0",
    "x2",
    "x^0.5",
    "x^23",
    "1/2x",
    "1,250",
    "3 1/2",
    "2e+1",
    "3+4i",
    "ab",
    "{{a}}^2",
    "x +",
  ];
  assert.deepEqual(keys.filter(isPlainKey), []);
});
