import assert from "node:assert/strict";
import { test } from "node:test";
import type { Outline } from "../../../client/contract.ts";
import { type ContentsItem, contentsOf, positionAmongOthers, stepOf } from "./contents-order.ts";

const outline = {
  modules: [{ moduleId: "one" }],
  headings: [{ headingId: "heading", modules: [{ moduleId: "two" }] }],
} as Outline;
const item = (id: string, moduleId: string | null, order: number) =>
  ({ id, moduleId, order }) as ContentsItem;
const groups = contentsOf(outline, [
  item("c", "one", 3),
  item("a", "one", 1),
  item("b", "one", 2),
  item("d", "two", 1),
  item("orphan", "removed", 1),
]).flatMap((part) => part.groups);

test("items are sorted into their modules, and those of a removed module come first", () => {
  assert.deepEqual(
    groups.map(({ items }) => items.map(({ id }) => id)),
    [["orphan"], ["a", "b", "c"], ["d"]],
  );
});

test("a step passes one item, or leads into the next module", () => {
  assert.deepEqual(stepOf(groups, "a", "down"), { moduleId: "one", beforeId: "c" });
  assert.deepEqual(stepOf(groups, "b", "up"), { moduleId: "one", beforeId: "a" });
  assert.deepEqual(stepOf(groups, "c", "down"), { moduleId: "two", beforeId: "d" });
  assert.deepEqual(stepOf(groups, "d", "up"), { moduleId: "one", beforeId: null });
  assert.equal(stepOf(groups, "d", "down"), null);
  assert.equal(stepOf(groups, "orphan", "up"), null);
});

test("items that are dropped on one of themselves go before the next one that stays", () => {
  const onA = { moduleId: "one", beforeId: "a" };
  assert.equal(positionAmongOthers(groups, ["a", "b"], onA).beforeId, "c");
  assert.equal(positionAmongOthers(groups, ["a", "b", "c"], onA).beforeId, null);
});
