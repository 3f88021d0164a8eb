/** What a grader has given a group or one of its members, when the tests' score changes. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { built, closeCourse, groupWork, openCourse, send, settle } from "./testing.ts";

before(openCourse);
after(closeCourse);

/** `save` sends the group's points, and the classmate's own if there are any. It has the deductions that `deduct` has added. The tests score 7 at first. */
async function groupWithoutRubric({ hasTests = true } = {}) {
  const work = await groupWork();
  await send("assignments.setRubric", { assignmentId: work.assignmentId, version: 1, criteria: [] });
  if (hasTests) await work.expect("typo");
  const deductionIds: string[] = [];
  async function deduct(points: number) {
    const deduction = { activityId: work.assignmentId, title: "Style", points };
    deductionIds.push((await send("assignments.addDeduction", deduction)).deductionId);
  }
  async function save(points: number, ...own: number[]) {
    const { submissionId, version } = (await work.open()).work;
    const adjustments = own.map((each) => ({ studentId: built.people.classmate.id, points: each }));
    await send("assignments.gradeSubmission", { submissionId, version, points, adjustments, deductionIds });
  }
  return { ...work, save, deduct, removeDeduction: () => deductionIds.pop() };
}

test("a group gets them, and a member keeps their own difference through a rerun and a new rubric", async () => {
  const { classmate } = built.people;
  const work = await groupWork();
  await work.expect("right");
  await work.give({ testPointsByHand: 6, adjustments: [{ studentId: classmate.id, points: 7 }] });
  const members = async () =>
    (await work.open()).memberPoints.map(({ points, isOwn }) => `${points} ${isOwn}`).sort();
  await work.expect("typo");
  assert.deepEqual(await members(), ["7 true", "9 false"]);
  await work.changeRubric(work.criteria, 14);
  // The difference of 2 is scaled from 10 to 17 points.
  assert.deepEqual(await members(), ["11.6 true", "15 false"]);
});

test("before there are tests, a member's zero stays theirs alone, and other points stay below the group's", async () => {
  const { student, classmate } = built.people;
  for (const [{ id }, points, expected] of [
    [classmate, 0, [0, 10]],
    [student, 0, [0, 10]],
    [classmate, 2, [9, 10]],
  ] as const) {
    const work = await groupWork();
    await work.give({ adjustments: [{ studentId: id, points }] });
    await work.expect("typo", { applies: false });
    assert.equal((await work.open()).memberPoints.find(({ isOwn }) => isOwn)?.points, expected[0]);
    await work.expect("typo");
    assert.deepEqual(await work.memberPoints(), expected);
  }
});

test("a member who has 0 only because the tests are broken gets their points back, also after a save", async () => {
  const work = await groupWork();
  const studentId = built.people.classmate.id;
  await work.expect("typo");
  await work.give({ adjustments: [{ studentId, points: 5 }] });
  await work.expect("right", { applies: false });
  assert.equal((await work.memberPoints())[0], 0);
  await work.give({ adjustments: [{ studentId, points: 0 }], feedback: "Good style" });
  await work.expect("typo");
  assert.deepEqual(await work.memberPoints(), [5, 10]);
});

test("a member's field that says 0 gives 0, also if the group gets more or has 0 itself", async () => {
  const studentId = built.people.classmate.id;
  const raised = await groupWork();
  await raised.expect("typo");
  await raised.give({ adjustments: [{ studentId, points: 5 }] });
  await raised.expect("right");
  await raised.give({ testPointsByHand: 7, adjustments: [{ studentId, points: 0 }] });
  assert.deepEqual(await raised.memberPoints(), [0, 10]);

  const failed = await groupWork();
  await failed.expect("right");
  const levels = failed.criteria.map(({ criterionId, levels }) => ({
    criterionId,
    levelId: levels[1]?.levelId ?? "",
  }));
  await failed.give({ levels, adjustments: [{ studentId, points: 0 }] });
  await failed.changeRubric(failed.criteria, 14);
  await failed.expect("typo");
  assert.deepEqual(await failed.memberPoints(), [0, 7]);
});

test("without a rubric, saving while the score is 0 changes nothing that comes back with the score", async () => {
  const cases = [
    { first: [3, 4], again: [0, 0], expected: [3, 4] },
    // The member's own field is emptied.
    { first: [3, 4], again: [0], expected: [3, 3] },
    { first: [0], again: [0], expected: [0, 0] },
  ];
  for (const {
    first: [points = 0, ...own],
    again: [zero = 0, ...ownZero],
    expected,
  } of cases) {
    const work = await groupWithoutRubric();
    await work.save(points, ...own);
    await work.expect("right", { applies: false });
    await work.save(zero, ...ownZero);
    assert.deepEqual(await work.memberPoints(), [0, 0]);
    await work.expect("typo");
    assert.deepEqual(await work.memberPoints(), expected);
  }
});

test("saving while a score lifts the grade to the maximum takes nothing from the grader's part", async () => {
  for (const [first, again, expected] of [
    [
      [5, 6],
      [10, 10],
      [5, 6],
    ],
    [
      [5, 1],
      [10, 8],
      [5, 1],
    ],
    // The member's own field is emptied.
    [[5, 6], [10], [5, 5]],
    // A lower total is a new decision.
    [
      [5, 6],
      [9, 10],
      [2, 6],
    ],
  ] as const) {
    const work = await groupWithoutRubric();
    const save = ([points, ...own]: readonly [number, ...number[]]) => work.save(points, ...own);
    await work.expect("right");
    await save(first);
    await work.expect("typo");
    await save(again);
    await work.expect("right");
    assert.deepEqual(await work.memberPoints(), expected.toSorted());
  }
});

test("a member who goes back to a group's final 0 gets no points from a later score", async () => {
  const work = await groupWithoutRubric();
  await work.save(0, 4);
  await work.expect("right");
  await work.save(0);
  await work.expect("typo");
  assert.deepEqual(await work.memberPoints(), [0, 0]);
});

test("a 0 that is typed for a member is final, also if a new deduction would give them 0", async () => {
  const work = await groupWithoutRubric();
  await work.expect("typo", { points: 3 });
  await assert.rejects(work.save(6, 2, 9), /listed twice/);
  await work.save(6, 2);
  await work.deduct(2);
  await work.save(6, 0);
  await work.expect("typo");
  assert.deepEqual(await work.memberPoints(), [0, 8]);
});

test("a member's field that is left alone stays final or not, and new points are on top of the tests", async () => {
  const raised = await groupWithoutRubric();
  await raised.expect("typo", { points: 3 });
  await raised.deduct(2);
  await raised.save(6, 0);
  raised.removeDeduction();
  await raised.save(6, 2);
  await raised.expect("typo");
  assert.deepEqual(await raised.memberPoints(), [6, 10]);

  const atZero = await groupWithoutRubric();
  await atZero.deduct(2);
  await atZero.save(7, 3);
  await atZero.expect("typo", { points: 3 });
  atZero.removeDeduction();
  await atZero.save(3, 0);
  await atZero.expect("typo");
  assert.deepEqual(await atZero.memberPoints(), [4, 7]);
});

test("a new score is offered even if deductions hide it, so the page doesn't send the old one back", async () => {
  const work = await groupWithoutRubric();
  await work.deduct(8);
  await work.save(7);
  await work.expect("right", { applies: false });
  assert.equal((await work.scores()).scores[0]?.newGrade, 0);
});

test("a grade from before there were tests still replaces their score after it's saved again", async () => {
  const work = await groupWithoutRubric({ hasTests: false });
  await work.save(5, 4);
  await work.expect("right");
  await work.deduct(1);
  await work.save(5, 4);
  await work.expect("typo");
  assert.deepEqual(await work.memberPoints(), [4, 4]);
});

test("a member's full points in spite of a deduction are their own, also if the tests give too many", async () => {
  const work = await groupWork();
  await work.expect("typo", { points: 9 });
  const { deductionId } = await send("assignments.addDeduction", {
    activityId: work.assignmentId,
    title: "Style",
    points: 2,
  });
  await work.give({
    deductionIds: [deductionId],
    adjustments: [{ studentId: built.people.student.id, points: 10 }],
  });
  assert.equal((await work.open()).memberPoints.find(({ isOwn }) => isOwn)?.points, 10);
});

test("the list of scores names the member whose grade would change", async () => {
  const { student, classmate } = built.people;
  const work = await groupWork();
  await work.expect("right");
  await work.give({ adjustments: [{ studentId: student.id, points: 0 }] });
  await work.expect("typo", { applies: false });
  assert.partialDeepStrictEqual((await work.scores()).scores, [{ studentId: classmate.id, newGrade: 10 }]);
});

test("a member who has 0 only through a deduction follows a change of the rubric", async () => {
  const work = await groupWork();
  const { assignmentId } = work;
  const withLevel = (points: number) =>
    work.criteria.map((each) => ({
      ...each,
      levels: each.levels.map((level, at) => ({ ...level, points: at === 0 ? 10 : points })),
    }));
  const [{ criterionId = "", levels = [] } = {}] = work.criteria;
  await send("assignments.setRubric", { assignmentId, version: 1, criteria: withLevel(3) });
  const { deductionId, version } = await send("assignments.addDeduction", {
    activityId: assignmentId,
    title: "Late",
    points: 1,
  });
  await work.give({
    levels: [{ criterionId, levelId: levels[1]?.levelId ?? "" }],
    deductionIds: [deductionId],
    adjustments: [{ studentId: built.people.classmate.id, points: 3 }],
  });
  const { uses } = await send("assignments.previewDeduction", { deductionId, points: 4 });
  await send("assignments.updateDeduction", { deductionId, version, uses, title: "Late", points: 4 });
  await settle();
  const rubric = await send("assignments.setRubric", { assignmentId, version: 2, criteria: withLevel(8) });
  await send("assignments.applyRubric", { assignmentId, version: rubric.version });
  await settle();
  assert.deepEqual(await work.memberPoints(), [4, 5]);
});

test("after a rerun, the grading page is offered the group's points, not those of the member who submitted", async () => {
  const work = await groupWork();
  await work.expect("right");
  await work.give({ adjustments: [{ studentId: built.people.student.id, points: 1 }] });
  await work.expect("typo", { applies: false });
  assert.partialDeepStrictEqual(
    await send("autograders.getTestResults", { submissionId: work.submissionId }),
    { newGrade: 10 },
  );
});

test("on a later attempt, a member's field has their difference on top of that attempt's score", async () => {
  const work = await groupWork({ countedAttempt: "latest", resubmission: "after_release" });
  await work.expect("right");
  await work.give({
    testPointsByHand: 6,
    adjustments: [{ studentId: built.people.classmate.id, points: 7 }],
  });
  await send("assignments.releaseGrades", { assignmentId: work.assignmentId });
  await work.submit("still wrong");
  assert.equal((await work.open()).memberPoints.find(({ isOwn }) => isOwn)?.points, 1);
});
