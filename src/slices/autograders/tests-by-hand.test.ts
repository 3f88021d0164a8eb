/** A rubric that leaves points to the tests, and the points that a grader gives in place of their score. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { buildAssignment, buildSubmission } from "#slices/assignments/fixtures.ts";
import { built, closeCourse, criterionOf, type Given, openCourse, rubricFirst, send } from "./testing.ts";

before(openCourse);
after(closeCourse);

test("a rubric can come before its tests, and grades without their points are counted until then", async () => {
  const { assignmentId } = await buildAssignment(built);
  const short = { assignmentId, version: 0, criteria: [criterionOf("Style", 3)] };
  await assert.rejects(send("assignments.setRubric", short), /3 of the assignment's 10 .* to code tests/);
  const work = await rubricFirst();
  assert.equal((await work.give())?.points, 3);
  assert.equal((await work.scores()).gradesWithoutTests, 1);
  await work.give({ testPointsByHand: 0 });
  assert.equal((await work.scores()).gradesWithoutTests, 0);
  await work.give({ countsTestScore: true });
  await work.expect("typo");
  assert.partialDeepStrictEqual(await work.grade(), { points: 10, testPoints: 7 });
});

test("a grader's points for the tests stay when the tests are fixed, until the grader takes them back", async () => {
  const work = await rubricFirst();
  await work.expect("right");
  const { deductionId } = await send("assignments.addDeduction", {
    activityId: work.assignmentId,
    title: "Typo",
    points: 1,
  });
  assert.equal((await work.give({ testPointsByHand: 6, deductionIds: [deductionId] }))?.points, 8);
  await work.expect("typo");
  assert.partialDeepStrictEqual((await work.scores()).scores, [
    { score: 7, points: 8, newGrade: null, isGradedByHand: true },
  ]);
  assert.equal((await work.give({ testPointsByHand: 6 }))?.points, 9);
  assert.equal((await work.give({ testPointsByHand: 0 }))?.points, 3);
  // Leaving the field out keeps the points.
  assert.equal((await work.give({ feedback: "Typo" }))?.points, 3);
  assert.partialDeepStrictEqual(await work.give({ countsTestScore: true }), {
    points: 10,
    testsByHand: null,
  });
});

test("points that a grader adds or takes stay on top of the tests and the rubric", async () => {
  const work = await rubricFirst();
  await work.expect("right");
  await assert.rejects(work.give({ extraPoints: 10.5 }), /at most 10 points/);
  assert.equal((await work.give({ extraPoints: -1.5 }))?.points, 1.5);
  assert.partialDeepStrictEqual(await work.give({ extraPoints: 2 }), { points: 5, extraPoints: 2 });
  await work.expect("typo");
  assert.deepEqual([(await work.grade())?.points, (await work.grade())?.deductions], [12, []]);
  await work.changeRubric(work.criteria, 14);
  assert.equal((await work.grade())?.extraPoints, 3.4, "they are scaled with the maximum");
  assert.equal((await work.give())?.extraPoints, 0);
});

test("they can't exceed what the rubric leaves to the tests, or come without its levels", async () => {
  const work = await rubricFirst();
  await assert.rejects(work.give({ testPointsByHand: 7.01 }), /Enter 0 to 7 points/);
  await assert.rejects(work.give({ testPointsByHand: -1 }));
  const { submissionId, version } = (await work.open()).work;
  await assert.rejects(
    send("assignments.gradeSubmission", { submissionId, version, points: 3, testPointsByHand: 1 }),
    /only with the levels/,
  );
  assert.equal(await work.grade(), null);
  assert.equal((await work.give({ testPointsByHand: 7 }))?.points, 10);
});

test("they keep their share of the tests' points when the rubric or the assignment's points change", async () => {
  const work = await rubricFirst();
  const { assignmentId, criteria } = work;
  await work.expect("right");
  await work.give({ testPointsByHand: 6 });
  const doubled = criteria.map((each) => ({
    ...each,
    levels: each.levels.map((level) => ({ ...level, points: 2 * level.points })),
  }));
  await work.changeRubric(doubled, 7);
  assert.partialDeepStrictEqual(await work.grade(), { points: 12, pointsMax: 13, testPoints: 6 });
  await work.changeRubric(doubled, 14);
  assert.partialDeepStrictEqual(await work.grade(), { points: 18, pointsMax: 20, testPoints: 12 });
  await work.changeRubric([...doubled, criterionOf("Names", 2)], 12);
  assert.partialDeepStrictEqual(await work.open(), {
    needsRegrading: true,
    work: { grade: { points: 18, testsByHand: { points: 12, pointsMax: 14 } } },
  });
  await work.changeRubric([], 0);
  const { version } = (await work.open()).assignment;
  await send("assignments.updateAssignment", { assignmentId, version, pointsMax: 10 });
  assert.partialDeepStrictEqual(await work.grade(), { points: 9, pointsMax: 10, testPoints: 6 });
});

test("the student gets them less the late deduction, and only for that attempt", async () => {
  const work = await rubricFirst({ latePolicy: "fixed", latePercent: 50 });
  const { assignmentId } = work;
  await work.expect("right");
  await built.test.clock.advance(dayMs);
  await work.submit("late typo");
  await work.give({ attempt: 2, testPointsByHand: 5 });
  await send("assignments.releaseGrades", { assignmentId });
  const { submission } = await send("assignments.getMySubmission", { assignmentId }, "student");
  assert.partialDeepStrictEqual(submission?.grade, {
    points: 4,
    rawPoints: 8,
    countedAttempt: 2,
    testsByHand: { points: 5, pointsMax: 7 },
  });
});

test("points for an earlier attempt's tests take nothing from a later one", async () => {
  const work = await rubricFirst({ resubmission: "after_release" });
  await work.expect("right");
  await work.give({ testPointsByHand: 5 });
  await send("assignments.releaseGrades", { assignmentId: work.assignmentId });
  await work.submit("right");
  await work.expect("right");
  assert.partialDeepStrictEqual(await work.grade(), { points: 10, testsByHand: null });
});

test("they stay in a total that is typed after the rubric is removed, so fixed tests add nothing", async () => {
  const work = await rubricFirst();
  await work.expect("right");
  await work.give({ testPointsByHand: 6 });
  await work.changeRubric([], 0);
  const { submissionId, version } = (await work.open()).work;
  await send("assignments.gradeSubmission", { submissionId, version, points: 8, replacesLevels: true });
  await work.expect("typo");
  assert.equal((await work.grade())?.points, 8);
});

test("they can accept a regrade request, and the history has the change", async () => {
  const work = await rubricFirst();
  const { assignmentId, submissionId } = work;
  await work.expect("right");
  await work.give();
  await send("assignments.releaseGrades", { assignmentId });
  const { regradeRequestId } = await send(
    "assignments.openRegradeRequest",
    { submissionId, reason: "It's one typo." },
    "student",
  );
  await work.give({ testPointsByHand: 6, accepts: { regradeRequestId, answer: "So it is." } });
  const { items } = await send("assignments.getGradeHistory", { submissionId });
  assert.ok(items.some(({ pointsBefore, points }) => pointsBefore === 3 && points === 9));
});

test("while names are hidden, a new attempt isn't offered an earlier one's points for the tests", async () => {
  const work = await rubricFirst({ isAnonymous: true, resubmission: "after_release" });
  const { assignmentId } = work;
  // Names stay hidden while another submission has no released grade.
  await buildSubmission(built, work.assignment, { as: "classmate" });
  await work.give({ testPointsByHand: 5 });
  await send("assignments.releaseGrades", { assignmentId });
  await work.submit("again");
  assert.partialDeepStrictEqual(await work.open(), {
    grading: { hidesNames: true },
    work: { grade: { testsByHand: null } },
  });
});

test("points for the tests don't come back after a rubric that was worth all points", async () => {
  const work = await rubricFirst();
  await work.expect("right");
  await work.give({ testPointsByHand: 6 });
  await work.changeRubric(work.criteria, 0);
  await work.give();
  await work.changeRubric(work.criteria, 7);
  assert.partialDeepStrictEqual(await work.give(), { points: 3, testsByHand: null });
});

test("of two graders, only the final grade can have them", async () => {
  const work = await rubricFirst();
  const { assignmentId } = work;
  const { version } = (await work.open()).grading;
  await send("assignments.updateGrading", { assignmentId, version, workflow: "double_blind" });
  await assert.rejects(work.give({ testPointsByHand: 6 }), /Only the final grade/);
  await work.give();
  await work.give({}, "assistant");
  const agree = (given: Given) => work.give(given, "instructor", "assignments.agreeGrade");
  await agree({});
  await work.expect("typo");
  assert.equal((await work.scores()).gradesWithoutTests, 1, "it was agreed before there were tests");
  assert.equal((await agree({ testPointsByHand: 6 }))?.points, 9);
  assert.equal((await work.scores()).gradesWithoutTests, 0);
});
