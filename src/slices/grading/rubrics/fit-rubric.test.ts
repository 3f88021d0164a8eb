/** Whatever another system allows in a rubric, the result keeps our rules. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { requireSound, toHundredths } from "../api.ts";
import { criteriaOf } from "./changes.ts";
import { fitRubric } from "./fit-rubric.ts";
import { CriterionInput } from "./schema.ts";

const criterion = (title: string, ...levels: [string, number][]) => ({
  title,
  description: "",
  levels: levels.map(([name, points]) => ({ title: name, description: "", points })),
});

function fitted(rubric: unknown, pointsMax: number) {
  const { criteria, notes } = fitRubric(rubric, pointsMax);
  let ids = 0;
  const parsed = criteria.map((each) => CriterionInput.parse(each));
  requireSound(
    criteriaOf(parsed, [], () => String(ids++)),
    toHundredths(pointsMax),
  );
  const lines = criteria.map(
    ({ title, levels }) => `${title}: ${levels.map((level) => `${level.title} ${level.points}`).join(", ")}`,
  );
  return { criteria, lines, notes };
}

test("a rubric that keeps our rules stays as it is", () => {
  const { lines, notes } = fitted([criterion("Style", ["Weak", 0.29], ["Good", 5])], 5);
  assert.deepEqual([lines, notes], [["Style: Good 5, Weak 0.29"], []]);
});

test("points are scaled so that they add up exactly", () => {
  const { lines, notes } = fitted(
    ["A", "B", "C"].map((title) => criterion(title, ["Yes", 1], ["No", 0])),
    100,
  );
  assert.deepEqual(lines, ["A: Yes 33.33, No 0", "B: Yes 33.34, No 0", "C: Yes 33.33, No 0"]);
  assert.deepEqual(notes, ["Its rubric had 3 points. They're scaled to the assignment's 100."]);
});

test("repeated names and points, penalties and long names are all kept in some form", () => {
  const long = "word ".repeat(60);
  const { criteria, lines, notes } = fitted(
    [
      criterion("A", ["Fine", 2], ["fine", 1], ["None", 0], ["Copied", -5]),
      criterion("a", ["", 0]),
      criterion(long, ["Yes", 1]),
    ],
    3,
  );
  assert.deepEqual(lines.slice(0, 2), ["A: Fine 2, fine (2) 1, None / Copied 0", "a (2): 0 0"]);
  assert.equal(criteria[2]?.description, long.trim());
  assert.equal(notes.length, 3);
});

test("a rubric that can't be used is left out, with the reason", () => {
  const one = criterion("A", ["Yes", 1]);
  for (const [rubric, pointsMax, reason] of [
    [Array(31).fill(one), 31, /up to 30 criteria/],
    [[one], 0, /no points/],
    ["nonsense", 5, /no points/],
  ] as const) {
    const { criteria, notes } = fitted(rubric, pointsMax);
    assert.deepEqual(criteria, []);
    assert.match(String(notes), reason);
  }
});
