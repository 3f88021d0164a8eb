/** Who grades first and who second, and what they see of each other. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { Refusal } from "#kernel/declare/errors.ts";
import { mayRequestRegrade } from "#slices/grading/api.ts";
import { placeFor, placesSeenBy, type TakenPlace } from "./two-graders.ts";

const anyone = { first: [], second: [] };
const named = { first: ["ann"], second: ["bob"] };
const grade = (place: "first" | "second", graderId: string): TakenPlace => ({ place, graderId, attempt: 1 });

test("graders find their place, or are told why there is none", () => {
  for (const [who, workflow, graders, given, place] of [
    ["ann", "double_blind", anyone, [], "first"],
    ["bob", "double_blind", anyone, [grade("first", "ann")], "second"],
    ["ann", "double_blind", anyone, [grade("first", "ann")], "first"],
    ["cat", "double_blind", anyone, [grade("first", "ann"), grade("second", "bob")], "not_grader"],
    ["bob", "double_blind", named, [], "second"],
    ["cat", "double_blind", named, [], "not_grader"],
    ["bob", "second_reads_first", named, [], "first_grade_missing"],
    ["bob", "second_reads_first", named, [grade("first", "ann")], "second"],
  ] as const) {
    let found: string;
    try {
      found = placeFor(who, { workflow, graders, given });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      found = error.code;
    }
    assert.equal(found, place, `${who}, ${workflow}, ${JSON.stringify(given)}`);
  }
});

test("blind graders see their own; both, once both are there; a second reader sees the first", () => {
  const one = [grade("first", "ann")];
  const both = [grade("first", "ann"), grade("second", "bob")];
  assert.deepEqual(placesSeenBy("ann", { workflow: "double_blind", given: one }), ["first"]);
  assert.deepEqual(placesSeenBy("bob", { workflow: "double_blind", given: one }), []);
  assert.deepEqual(placesSeenBy("bob", { workflow: "double_blind", given: both }), ["first", "second"]);
  assert.deepEqual(placesSeenBy("bob", { workflow: "second_reads_first", given: one }), ["first"]);
});

test("one regrade request a release, within its days, and once more when it is reopened", () => {
  const day = 24 * 3_600_000;
  const answered = { released_at: 0, state: "answered", reopened: false } as const;
  for (const [about, facts, may] of [
    ["private", { releasedAt: null }, "not_released"],
    ["at the last moment", { now: 7 * day }, "yes"],
    ["after it", { now: 7 * day + 1 }, "over"],
    ["where none is offered", { regradeRequestDays: null }, "not_offered"],
    ["while one is open", { earlier: { ...answered, state: "open" } }, "open"],
    ["once answered", { earlier: answered }, "answered"],
    ["reopened, late", { earlier: { ...answered, reopened: true }, now: 9 * day }, "yes"],
    ["against another release", { earlier: answered, releasedAt: 1 }, "yes"],
  ] as const) {
    const asked = { releasedAt: 0, regradeRequestDays: 7, earlier: null, now: 1, ...facts };
    const decision = mayRequestRegrade(asked);
    assert.equal(decision.may ? "yes" : decision.why, may, about);
  }
});
