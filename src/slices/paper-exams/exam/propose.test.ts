import assert from "node:assert/strict";
import { test } from "node:test";
import { stripsOfMarkdown } from "#engines/documents/cutting/text-strips.ts";
import { proposeQuestions } from "./propose.ts";

test("the labels of blanks to fill in aren't proposed as questions", () => {
  const lines = [
    ...["## Problem 1", "(a) Fill in the blanks. (2 points)", "(a):", "(b):", "(c): ......"],
    ...["(b) Explain why. (3 points)", "## Problem 2", "Add 1 and 1. (4 points)"],
  ];
  const questions = proposeQuestions(stripsOfMarkdown(lines.join("\n\n")), [{ width: 595, height: 842 }], []);
  assert.deepEqual(
    questions.map(({ label, hundredths_max }) => `${label} ${hundredths_max}`),
    ["1a 200", "1b 300", "2 400"],
  );
});
