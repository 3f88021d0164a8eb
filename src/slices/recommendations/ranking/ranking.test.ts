/** The ranking, without a store. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { CoUseCounter, peopleMin } from "./co-use.ts";
import { recommend } from "./recommend.ts";
import { behaviorSignals, nextSignal, popularSignal, type Signal, skillSignal } from "./signals.ts";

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

test("signals add up, and the one that adds most is the reason", () => {
  const signals: Signal[] = [
    { reason: { kind: "next", about: null }, weight: 1, scores: new Map(Object.entries({ a: 0.6, b: 0.3 })) },
    { reason: { kind: "similar", about: "Loops" }, weight: 2, scores: new Map([["b", 0.2]]) },
  ];
  assert.deepEqual(recommend([..."ab"], signals, 1), [
    { id: "b", reason: { kind: "similar", about: "Loops" } },
  ]);
});

test("only candidates are recommended, however popular the rest is, and equals keep their order", () => {
  const ids = recommend([..."ba"], [popularSignal(useOf([50, "x"], [5, "ab"]))], 9).map(({ id }) => id);
  assert.deepEqual(ids, [..."ba"]);
});

test("five people are enough to count, and four aren't", () => {
  assert.deepEqual([...useOf([5, "a"], [4, "b"]).keys()], ["a"]);
});

test("what others opened next counts more than what they opened before, and much later doesn't count", () => {
  const near = new Map(useOf([5, "abcdefghijklmnop"]).get("b")?.neighbors);
  for (const weaker of "ad") assert((near.get("c") ?? 0) > (near.get(weaker) ?? 1), weaker);
  assert.equal(near.has("p"), false);
});

test("what the student opened last counts most", () => {
  const recent = [..."ba"].map((id) => ({ id, title: id }));
  const [first] = recommend([..."xy"], behaviorSignals(recent, useOf([5, "ax"], [5, "by"])), 1);
  assert.deepEqual(first, { id: "y", reason: { kind: "used_together", about: "b" } });
});

test("a weak skill comes right after pins, however much speaks for other items, and doesn't fill the list", () => {
  const interests = ["stars", "moons", "tides"].map(
    (about): Signal => ({ reason: { kind: "interest", about }, weight: 1, scores: new Map([["x", 1]]) }),
  );
  const skills = [skillSignal("weak_skill", "Loops", ["a", "b"]), skillSignal("pinned", "Lists", ["p"])];
  const ids = recommend([..."xabp"], [...interests, ...skills], 4).map(({ id }) => id);
  assert.deepEqual(ids, [..."paxb"]);
});
