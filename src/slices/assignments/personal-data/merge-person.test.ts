/** What counts when both accounts of a person have something in the same assignment. */
import assert from "node:assert/strict";
import test from "node:test";
import { textAnswerLengthMax } from "../submissions/submission-schema.ts";
import { gradeThatCounts } from "./merge-grading.ts";
import { unitedText } from "./merge-person.ts";

const grade = (hundredths: number, released_at: number | null = null) => ({
  hundredths,
  released_at,
});

test("the grade that was shown stands, then the better one, then that of the newer work", () => {
  assert.equal(gradeThatCounts(undefined, undefined), undefined);
  const [low, high, shown] = [grade(500), grade(900), grade(300, 1)];
  assert.equal(gradeThatCounts(low, undefined), low);
  assert.equal(gradeThatCounts(undefined, low), low);
  assert.equal(gradeThatCounts(low, high), high);
  assert.equal(gradeThatCounts(high, low), high);
  assert.equal(gradeThatCounts(high, shown), shown);
  assert.equal(gradeThatCounts(shown, high), shown);
  const same = grade(900);
  assert.equal(gradeThatCounts(high, same), same);
});

test("no draft is lost: both texts stay, the older one first", () => {
  assert.equal(unitedText(["", "new"]), "new");
  assert.equal(unitedText(["old", " "]), "old");
  assert.equal(unitedText(["same", "same "]), "same ");
  assert.equal(unitedText(["old", "new"]), "old\n\n---\n\nnew");
  const long = "x".repeat(textAnswerLengthMax);
  assert.equal(unitedText(["old", long]), `old\n\n---\n\n${long}`);
});
