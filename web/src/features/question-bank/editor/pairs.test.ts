import assert from "node:assert/strict";
import { test } from "node:test";
import { newItem, newOption, newPrompt, withType } from "./blanks.ts";
import { joinPairs, splitPairs } from "./pairs.ts";

const [mars, saturn] = [newOption("Mars"), newOption("Saturn")];
const saved = {
  ...withType(newItem([]).content, "matching"),
  options: [mars, saturn],
  prompts: [mars, saturn, mars].map(newPrompt),
};

test("a matching that was only opened is unchanged", () => {
  assert.deepEqual(joinPairs(splitPairs(saved), saved), saved);
});

test("retyping matches changes the key, not what earlier answers mean", () => {
  const opened = splitPairs(saved);
  const options = opened.options.map((option, at) => ({ ...option, text: at === 0 ? "Saturn" : "Mars" }));
  const joined = joinPairs({ ...opened, options }, saved);
  assert.deepEqual(joined.options, [saturn, mars]);
  assert.deepEqual(
    joined.prompts.map(({ optionId }) => optionId),
    [saturn.id, mars.id, mars.id],
  );
});
