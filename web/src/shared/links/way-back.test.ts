import assert from "node:assert/strict";
import { test } from "node:test";
import { wayBackIn, withWayBack } from "./way-back.ts";

const wayBackFrom = (from: string) => wayBackIn(withWayBack("", from));

test("a problem leads back to the exam that suggested it, and never out of the school", () => {
  assert.equal(wayBackFrom("/courses/c1/papers/e1#practice-q1"), "/courses/c1/papers/e1#practice-q1");
  for (const from of ["", "//evil.example", "https://evil.example/courses/c1", "/courses/../admin"])
    assert.equal(wayBackFrom(from), null);
});
