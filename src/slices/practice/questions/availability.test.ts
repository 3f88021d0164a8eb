/** The table "What stays secret" in docs/teach/practice.md. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { ItemUse } from "#contributions/grades.ts";
import type { ListedItem } from "#slices/question-bank/api.ts";
import { availabilityOf, isInPractice } from "./availability.ts";

const askedAt = 1_000;
const item: ListedItem = {
  itemId: "q",
  courseId: "c",
  version: 1,
  type: "short_text",
  title: "Mars",
  excerpt: "",
  category: ["Sky", "Planets"],
  tags: ["orbit"],
  difficulty: "medium",
  points: 1,
  isArchived: false,
  updatedAt: askedAt,
};
const asking = { id: "w", pendingSince: null, itemIds: ["q"], pools: [] };
const exam: ItemUse = { ...asking, title: "Final", state: "reserved" };
const open: ItemUse = { ...asking, title: "Warm-up", state: "open" };
const closed: ItemUse = { ...asking, title: "Week 1", state: "revealed", askedAt };

const noRules = { allowed: new Set<string>(), excluded: new Set<string>() };
const choices = {
  "by default": noRules,
  "if checked": { ...noRules, allowed: new Set(["q"]) },
  "if unchecked": { ...noRules, excluded: new Set(["q"]) },
};

/** The instructor's choices under which students get the question. */
const practiced = (uses: ItemUse[], changes: Partial<ListedItem> = {}) =>
  Object.entries(choices)
    .filter(([, rules]) => isInPractice(availabilityOf({ ...item, ...changes }, uses, rules).availability))
    .map(([choice]) => choice);

test("a question whose answer was shown is in practice unless it's unchecked", () => {
  assert.deepEqual(practiced([closed]), ["by default", "if checked"]);
});

test("a question that was never asked, or has changed since, must be checked", () => {
  assert.deepEqual(practiced([{ ...closed, itemIds: ["other"] }]), ["if checked"]);
  assert.deepEqual(practiced([closed], { updatedAt: askedAt + 1 }), ["if checked"]);
});

test("a question in an open ungraded quiz must be checked, even if another quiz showed its answer", () => {
  assert.deepEqual(practiced([closed, open]), ["if checked"]);
});

test("an exam keeps its question secret whatever else uses it, and is named as the reason", () => {
  for (const uses of [
    [exam, open, closed],
    [closed, open, exam],
  ]) {
    assert.deepEqual(practiced(uses), []);
    assert.equal(availabilityOf(item, uses, noRules).decidedBy, "Final");
  }
});

test("an exam reserves exactly the questions that it could draw", () => {
  const drawing = (category: string[], ...tags: string[]) =>
    practiced([{ ...exam, itemIds: [], pools: [{ category, tags }] }]);
  assert.deepEqual(drawing([]), []);
  assert.deepEqual(drawing(["Sky"], "orbit"), []);
  assert.deepEqual(drawing(["Sky", "Stars"]), ["if checked"]);
  assert.deepEqual(drawing(["Sky"], "orbit", "mass"), ["if checked"]);
});

test("essays, file uploads and archived questions are never in practice", () => {
  assert.deepEqual(practiced([closed], { type: "essay" }), []);
  assert.deepEqual(practiced([closed], { type: "file_upload" }), []);
  assert.deepEqual(practiced([closed], { isArchived: true }), []);
});
