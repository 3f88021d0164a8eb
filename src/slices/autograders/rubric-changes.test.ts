/** Grades, and a group member's own points, when the rubric changes between saves and scores. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { built, closeCourse, criterionOf, groupWork, openCourse, send, settle } from "./testing.ts";

before(openCourse);
after(closeCourse);

const own = (points: number) => ({ adjustments: [{ studentId: built.people.classmate.id, points }] });

test("a member's points from a rubric that was worth all points move with the score under one that isn't", async () => {
  const work = await groupWork();
  await work.changeRubric([criterionOf("All", 10)], 0);
  await work.give(own(8));
  await work.changeRubric([criterionOf("Style", 3)], 7);
  await work.expect("typo");
  await work.give(own(8));
  await work.expect("right");
  assert.deepEqual(await work.memberPoints(), [1, 3]);
});

test("a member who has 0 only because the tests are broken follows a change of the rubric", async () => {
  for (const [best, testPoints, expected] of [
    [6, 7, [8, 13]],
    [10, 0, [5, 10]],
  ] as const) {
    const work = await groupWork();
    await work.expect("typo");
    await work.give(own(5));
    await work.expect("right");
    const criteria = work.criteria.map((each) => ({
      ...each,
      levels: each.levels.map((level, at) => ({ ...level, points: at === 0 ? best : 0 })),
    }));
    await work.changeRubric(criteria, testPoints, { scalesGrades: false });
    await work.expect("typo");
    assert.deepEqual(await work.memberPoints(), expected);
  }
});

test("a member's full points in spite of a deduction stay above the group's when the tests get more points", async () => {
  const work = await groupWork();
  await work.expect("typo");
  const deduction = { activityId: work.assignmentId, title: "Style", points: 2 };
  const { deductionId } = await send("assignments.addDeduction", deduction);
  await work.give({ ...own(10), deductionIds: [deductionId] });
  await work.changeRubric(work.criteria, 14, { scalesGrades: false });
  await work.expect("typo", { points: 12 });
  assert.deepEqual(await work.memberPoints(), [13, 15]);
});

test("a deduction that is applied between two scalings stays as large as it is in the list", async () => {
  const work = await groupWork();
  const { assignmentId } = work;
  const { deductionId } = await send("assignments.addDeduction", {
    activityId: assignmentId,
    title: "Late",
    points: 1,
  });
  const given = { deductionIds: [deductionId] };
  await work.changeRubric(work.criteria, 14, { scalesGrades: false });
  for (const testPoints of [7, 10]) {
    await work.give(given);
    await work.changeRubric(work.criteria, testPoints);
  }
  const scaled = await work.memberPoints();
  await work.give(given);
  assert.deepEqual(await work.memberPoints(), scaled);
});

test("the preview says what a grade is worth while it waits for regrading", async () => {
  const work = await groupWork();
  const { assignmentId } = work;
  await work.give();
  const criteria = [...work.criteria, criterionOf("Design", 10)];
  const { version } = await send("assignments.setRubric", {
    assignmentId,
    version: 1,
    criteria,
    testPoints: 7,
    takesPoints: true,
  });
  const { items } = await send("assignments.previewRubric", { assignmentId });
  await send("assignments.applyRubric", { assignmentId, version });
  await settle();
  assert.deepEqual(
    items.map(({ pointsUntilRegraded }) => pointsUntilRegraded),
    await work.memberPoints(),
  );
});
