import assert from "node:assert/strict";
import { test } from "node:test";
import { latestPosition, positionOf, positionText } from "./position.ts";

const school = { history: "9f3a21c0aaaaaaaaaaaaaaaaaaaaaaaa" };
const copy = { history: "0000000111111111aaaaaaaaaaaaaaaa" };

test("a position counts in its own history and is dropped in any other", () => {
  const text = positionText(4711, school);
  assert.equal(text, "4711.9f3a21c0");
  assert.equal(positionOf(text, school), 4711);
  assert.equal(positionOf(text, copy), null);
  assert.equal(
    positionOf("4711", school),
    null,
    "what an older Lyceum gave does not say of which history it is",
  );
  for (const none of ["", "soon", "-1", "4711.", "4711.xyz", "4711.9f3a21c0.1"])
    assert.throws(() => positionOf(none, school), SyntaxError);
});

test("a client keeps the later position of one history, and the answer's where the history is another", () => {
  const [early, late] = [positionText(5, school), positionText(10, school)];
  assert.equal(latestPosition(early, late), late);
  assert.equal(latestPosition(late, early), late);
  assert.equal(latestPosition(positionText(7, copy), late), positionText(7, copy));
  assert.equal(latestPosition(null, late), late);
  assert.equal(latestPosition(early, null), early);
});
