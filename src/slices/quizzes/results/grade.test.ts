/** Which attempts make a quiz's grade. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { gradeOf } from "./grade.ts";

/** The highest, latest, first and mean grade. Null is an attempt that waits for a grader. */
function gradesOf(...points: (number | null)[]) {
  const attempts = points.map((each, at) => ({
    ...{ started_at: at, submitted_at: at, points_max_hundredths: 1_000 },
    ...{ points_hundredths: each ?? 0, ungraded: each === null ? 1 : 0 },
  }));
  return (["highest", "latest", "first", "average"] as const).map((grade_method) =>
    gradeOf({ grade_method, points_max_hundredths: 1_000 }, attempts),
  );
}

test("a quiz counts the highest, the latest or the first attempt, or their mean", () => {
  assert.deepEqual(gradesOf(200, 900, 0), [900, 0, 200, 367]);
});

test("as in an assignment, the latest attempt only replaces a grade once it's graded", () => {
  assert.deepEqual(gradesOf(null, 500, null), [500, 500, null, 500]);
  assert.deepEqual(gradesOf(), [null, null, null, null]);
});
