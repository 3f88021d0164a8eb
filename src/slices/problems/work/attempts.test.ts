import assert from "node:assert/strict";
import { test } from "node:test";
import { nextAttempt, stateOf, workOn } from "./attempts.ts";

test("a solved problem is unfinished again once it has another part", () => {
  const empty = nextAttempt({ course_id: "course", person_id: "ada", problem_id: "problem" }, undefined, 0);
  const solved = { ...empty, parts: [{ ...workOn([], 1), credit: 1 }], finished_at: 0 };
  assert.deepEqual([stateOf(solved, 1, 0), stateOf(solved, 2, 0)], ["solved", "started"]);
});
