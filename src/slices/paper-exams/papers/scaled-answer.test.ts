/** Grades on paper when their question gets other points. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { deduct } from "#slices/grading/api.ts";
import { type AnswerPoints, scaledAnswer } from "./scaled-answer.ts";

function graded(start: number, hundredths_max: number, ...deductions: number[]): AnswerPoints {
  const applied = deductions.map((hundredths, at) => ({ deductionId: `${at}`, title: "Wrong", hundredths }));
  return { ...deduct(start, applied), hundredths_max, exact_shares: null };
}

test("grades and their deductions keep their share of the points", () => {
  const answers = [graded(700, 700), graded(300, 700), graded(100, 700), graded(700, 700, 200)];
  assert.deepEqual(
    answers.map((answer) => scaledAnswer(answer, 300).hundredths),
    [300, 129, 43, 214],
  );
});

test("changing the points back loses nothing, whatever they were in between", () => {
  for (let start = 0; start <= 10_000; start += 125) {
    const answer = graded(start, 10_000, 150, 33);
    const back = [300, 0, 1, 77_700, 10_000].reduce<AnswerPoints>(scaledAnswer, answer);
    assert.partialDeepStrictEqual({ ...back, exact_shares: null }, answer);
  }
});

test("a grade that was changed in between is scaled as it is now", () => {
  const regraded = { ...scaledAnswer(graded(100, 700), 300), hundredths: 150 };
  assert.equal(scaledAnswer(regraded, 700).hundredths, 350);
});

test("a grade from 0.4 whose question had 0 points gets its points back, and not full marks", () => {
  assert.equal(scaledAnswer({ ...graded(0, 0), exact_shares: { unscaled: 300 } }, 700).hundredths, 300);
});
