/** The ranking, without a store. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { CoUseCounter, peopleMin } from "./co-use.ts";
import { recommend } from "./recommend.ts";
import { behaviorSignals, nextSignal, popularSignal, type Signal } from "./signals.ts";

function useOf(...groups: readonly (readonly [people: number, history: string])[]) {
  const counter = new CoUseCounter();
  for (const [people, history] of groups) for (let each = 0; each < people; each++) counter.add([...history]);
  return counter.result();
}

test("what too few people did leaves no trace, however often they did it", () => {
  const use = useOf([peopleMin, "ab"], [peopleMin - 1, "axaxax"], [peopleMin, "y"], [1, "ay"]);
  assert.deepEqual([...use.keys()], ["a", "b", "y"]);
  assert.deepEqual(
    use.get("a")?.neighbors.map(([id]) => id),
    ["b"],
  );
});

test("what others opened next comes before what is merely popular, with the student's own item as the reason", () => {
  const use = useOf([8, "ac"], [40, "b"]);
  const signals = [...behaviorSignals([{ id: "a", title: "Loops" }], use), popularSignal(use)];
  assert.deepEqual(recommend(["b", "c", "unused"], signals, 5), [
    { id: "c", reason: { kind: "used_together", about: "Loops" } },
    { id: "b", reason: { kind: "popular", about: null } },
  ]);
});

test("without any data, the outline goes on from the latest item, then to what was skipped", () => {
  const outline = [..."abcd"];
  const ids = recommend(outline, [nextSignal(outline, "b", new Set("b"))], 9).map(({ id }) => id);
  assert.deepEqual(ids, [..."cda"]);
});

test("one interest doesn't fill the list", () => {
  const interest = (about: string, score: number, ids: string): Signal => ({
    reason: { kind: "interest", about },
    weight: 1,
    scores: new Map([...ids].map((id) => [id, score])),
  });
  const ranked = recommend([..."abcx"], [interest("stars", 0.5, "abc"), interest("music", 0.45, "x")], 2);
  assert.deepEqual(
    ranked.map(({ id }) => id),
    ["a", "x"],
  );
});
