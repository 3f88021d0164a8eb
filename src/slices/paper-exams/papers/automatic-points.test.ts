/** A box with much ink may be chosen or canceled. The student's other answers tell which. */
import assert from "node:assert/strict";
import test from "node:test";
import { automaticPoints } from "./automatic-points.ts";

const [tick, cross, scribble, filled] = [0.2, 0.35, 0.8, 1];

/** The points for the first of a paper's answers, which is in box 0. Each answer is on its own page. */
function pointsOf(coverages: readonly (number | undefined)[], correct = [0]): number | null {
  const pages = coverages.map((coverage, at) => ({
    question_ids: [],
    readings: [{ questionId: `q${at}`, marked: [0], isSure: true, coverage }],
  }));
  return automaticPoints({ id: "q0", correct, hundredths_max: 200 }, pages);
}

test("an answer counts if it looks like the student's other answers, or has less ink", () => {
  assert.equal(pointsOf([cross, tick, tick]), 200);
  assert.equal(pointsOf([filled, scribble, filled]), 200);
  assert.equal(pointsOf([cross, filled, filled]), 200);
});

test("a filled or scribbled box goes to a person if the student crosses the others", () => {
  assert.equal(pointsOf([filled, cross]), null);
  assert.equal(pointsOf([scribble, cross, tick, cross]), null);
  assert.equal(pointsOf([filled, filled, cross]), null);
  assert.equal(pointsOf([filled, filled, filled, filled, cross]), null);
});

test("a solid box goes to a person if the student has corrected another answer, or crossed it unclearly", () => {
  const solid = { questionId: "q0", marked: [0], isSure: true, coverage: filled };
  for (const other of [
    { marked: [0, 1], coverage: filled },
    { marked: [1], coverage: cross },
  ]) {
    const page = { question_ids: [], readings: [solid, { questionId: "q1", isSure: false, ...other }] };
    assert.equal(automaticPoints({ id: "q0", correct: [0], hundredths_max: 200 }, [page]), null);
  }
});

test("a paper's only answer counts if it's a cross or a solid fill, but not if it's a scribble", () => {
  assert.deepEqual(
    [cross, filled, scribble].map((coverage) => pointsOf([coverage])),
    [200, 200, null],
  );
});

test("no one has to look at a wrong answer that may be canceled", () => {
  assert.equal(pointsOf([filled, cross], [1]), 0);
});

test("an answer that 0.4 has read keeps its points", () => {
  assert.equal(pointsOf([undefined, cross]), 200);
});
