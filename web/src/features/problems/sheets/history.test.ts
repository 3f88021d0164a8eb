import assert from "node:assert/strict";
import { test } from "node:test";
import { directionOf, stepped } from "./history.ts";

test("Redo brings back what was undone, in order, and does nothing after the last change", () => {
  const latest = { done: [1, 2], undone: [] };
  const first = stepped(stepped(latest, "undo"), "undo");
  assert.deepEqual(stepped(first, "redo").done, [1]);
  assert.deepEqual(stepped(stepped(first, "redo"), "redo"), latest);
  assert.deepEqual([stepped(first, "undo"), stepped(latest, "redo")], [first, latest]);
});

test("the usual keys undo and redo, on any keyboard", () => {
  const z = { key: "z", code: "KeyZ", ctrlKey: true, metaKey: false, shiftKey: false, altKey: false };
  const others = [{ key: "я" }, { key: "Z", shiftKey: true }, { key: "y" }, { ctrlKey: false }];
  assert.deepEqual([z, ...others.map((keys) => ({ ...z, ...keys }))].map(directionOf), [
    "undo",
    "undo",
    "redo",
    "redo",
    null,
  ]);
});
