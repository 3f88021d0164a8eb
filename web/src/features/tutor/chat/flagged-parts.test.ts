import assert from "node:assert/strict";
import test from "node:test";
import { partsOf } from "./flagged-parts.ts";

test("a contradicted paragraph appears once, in its place, and no warning is lost", () => {
  const parts = partsOf({ explanation: "A. B.\n\nB.\n\nC.", flags: [{ claim: "B." }, { claim: "D." }] });
  assert.deepEqual(
    parts.map(({ markdown, isFlagged }) => (isFlagged ? "!" : "") + markdown.trim()),
    ["A. B.", "!B.", "C.", "!D."],
  );
});
