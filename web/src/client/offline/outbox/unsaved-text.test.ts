import assert from "node:assert/strict";
import { test } from "node:test";
import { conflictsWith } from "./unsaved-text.ts";

test("text from the device conflicts only with a newer text that is neither its base nor itself", () => {
  const unsaved = { text: "from the phone", base: { text: "before", version: 2 } };
  assert.equal(conflictsWith(unsaved, { text: "from the laptop", version: 3 }), true);
  assert.equal(conflictsWith(unsaved, { text: "", version: 3 }), true, "it was submitted elsewhere");
  assert.equal(conflictsWith(unsaved, { text: "before", version: 3 }), false, "only a file was added");
  assert.equal(conflictsWith(unsaved, { text: "from the phone", version: 3 }), false, "it has arrived");
  assert.equal(conflictsWith(unsaved, { text: "older", version: 1 }), false, "the saved answer is outdated");
});
