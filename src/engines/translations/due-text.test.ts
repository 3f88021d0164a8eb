/** The same rule as in the app: the reader's own time first, and the course's if it differs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dueText } from "./due-text.ts";

test("a mail says when something is due by its reader's clock, and by the course's where that differs", () => {
  const due = Date.UTC(2026, 11, 23, 23, 59);
  for (const [own, course, text] of [
    ["Europe/Berlin", "Europe/Vienna", "Thu 24 December at 00:59 CET"],
    ["America/New_York", "UTC", "Wed 23 December at 18:59 GMT-5 (23:59 UTC)"],
    ["Asia/Tokyo", "UTC", "Thu 24 December at 08:59 GMT+9 (Wed, 23:59 UTC)"],
  ] as const)
    assert.equal(dueText(due, { own, course }), text);
});
