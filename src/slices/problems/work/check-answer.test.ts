import assert from "node:assert/strict";
import { test } from "node:test";
import { isRightAnswer } from "./check-answer.ts";

test("a unit can be left out, and its power can be written in either way", () => {
  for (const key of ["0.5 m/s²", "0.5 m/s^2"]) {
    for (const typed of ["0.5", "1/2 m/s^2", "0.50m/s²"]) assert(isRightAnswer(key, typed), typed);
    for (const typed of ["5 m/s²", "0.5 m/s", "0.5 km/s^2"]) assert(!isRightAnswer(key, typed), typed);
  }
});

test("a unit that the key doesn't have isn't a mistake", () => {
  for (const typed of ["400 m", "0.4 km"]) assert.throws(() => isRightAnswer("400", typed), /without a unit/);
  assert(!isRightAnswer("400", "40"));
});
