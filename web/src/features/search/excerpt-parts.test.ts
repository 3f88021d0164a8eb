import assert from "node:assert/strict";
import { test } from "node:test";
import { withFormulas } from "./excerpt-parts.ts";

test("a formula of an excerpt stays in one piece, also with a found word in it", () => {
  const excerpt = ["The ", "gain", " $G_{", "gain", "}$ is $$\\frac{1}{2}$$ for $5."];
  assert.deepEqual(withFormulas(excerpt.map((text) => ({ text, isHit: text === "gain" }))), [
    { text: "The ", isHit: false },
    { text: "gain", isHit: true },
    { text: " ", isHit: false },
    { text: "G_{gain}", isHit: true, isFormula: true },
    { text: " is ", isHit: false },
    { text: "\\frac{1}{2}", isHit: false, isFormula: true },
    { text: " for $5.", isHit: false },
  ]);
});
