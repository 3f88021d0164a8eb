import assert from "node:assert/strict";
import { test } from "node:test";
import { excerptOf, hitBegin, hitEnd } from "./excerpt.ts";

test("an excerpt neither starts nor ends inside a formula", () => {
  const formula = `$${"a + ".repeat(20)}b$`;
  const words = "and so on ".repeat(12);
  const shown = excerptOf(`${words}${formula} is the ${hitBegin}gain${hitEnd} ${words}${formula} ${words}`);
  assert.equal(shown.map(({ text }) => text).join(""), `…${formula} is the gain ${words}${formula}…`);
});
