import assert from "node:assert/strict";
import { test } from "node:test";
import { matching } from "./match.ts";

const entries = [
  { name: "Quizzes", context: "Work · SKY-101 Measuring the Sky" },
  { name: "Measuring the Sky", context: "SKY-101" },
  { name: "Inês Duarte", context: "" },
  { name: "天文学入門", context: "" },
];
const found = (typed: string) => matching(entries, typed).map(({ name }) => name);

test("names are found by the beginnings of words, and their context only narrows them down", () => {
  assert.deepEqual(found("sky meas"), ["Measuring the Sky"]);
  assert.deepEqual(found("sky qui"), ["Quizzes"]);
  assert.deepEqual(found("INES"), ["Inês Duarte"]);
  assert.deepEqual(found("入門"), ["天文学入門"]);
  assert.deepEqual(found("easuring"), []);
});
