/** Two people edit the same thing: all changes are kept, and people only choose where both changed the same field. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { changedFields, contestedFields } from "./changed-fields.ts";

const begun = { version: 1, title: "Shadows", points: 10, kinds: ["pdf"] };

test("only what was changed is sent", () => {
  assert.deepEqual(changedFields({ title: "Shadows", points: 20, kinds: ["pdf"] }, begun), { points: 20 });
});

test("only what both have changed differently is contested", () => {
  const theirs = { ...begun, version: 2, title: "Long shadows", points: 30 };
  assert.deepEqual(contestedFields({ points: 20 }, begun, theirs), ["points"]);
  assert.deepEqual(contestedFields({ points: 30, kinds: [] }, begun, theirs), []);
});
