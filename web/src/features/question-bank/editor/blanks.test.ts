import assert from "node:assert/strict";
import { test } from "node:test";
import { newItem, newKey, withType } from "./blanks.ts";

test("a new question has no correct option until its author marks one", () => {
  const { content } = newItem([]);
  for (const type of ["single_choice", "multiple_choice", "true_false"] as const)
    assert.deepEqual(
      withType(content, type).options.filter(({ credit }) => credit > 0),
      [],
      type,
    );
  assert.deepEqual(new Set(content.options.map(({ credit }) => credit)), new Set([0]));
});

test("the word that a gap was made from is its correct option", () => {
  assert.partialDeepStrictEqual(newKey("Moon").options[0], { text: "Moon", credit: 1 });
});
