/** A rubric of 3 points that leaves 7 to the tests, and the points that a grader gives in place of their score. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { buildAssignment, buildSubmission } from "#slices/assignments/fixtures.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { gradingSlice } from "#slices/grading/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { scriptedRunner } from "./fixtures.ts";
import { autogradersSlice } from "./slice.ts";

let built: BuiltCourse;
/** The student and their classmate are in its only group. */
let groupSetId: string;
before(async () => {
  const slices = [
    identitySlice({ coursesTaughtBy }),
    coursesSlice,
    activitiesSlice,
    gradingSlice,
    assignmentsSlice,
    autogradersSlice,
  ];
  built = await buildCourse(await openTestKernel({ slices, runner: scriptedRunner }));
  const { courseId } = built.course;
  ({ groupSetId } = await send("courses.createGroupSet", { courseId, name: "Teams", groupCount: 1 }));
  const [{ groupId = "" } = {}] = (await send("courses.listGroups", { groupSetId })).items;
  for (const { id } of [built.people.student, built.people.classmate])
    await send("courses.setGroupOfPerson", { groupSetId, personId: id, groupId });
});
after(() => built.test.close());

const send = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
  built.test.must<OutputOf<Name>>(built.people[as].token, name, input as JsonObject);

async function settle(): Promise<void> {
  for (let round = 0; round < 3; round++) {
    await built.test.kernel.settle();
    await built.test.clock.advance(2_000);
  }
}

const criterionOf = (title: string, best: number) => ({
  title,
  levels: [best, 0].map((points) => ({ title: `${points}`, points })),
});

type Given = Partial<InputOf<"assignments.gradeSubmission">>;

/** The rubric comes first, and the student has submitted a program that prints "typo". */
async function rubricFirst(settings: Partial<InputOf<"assignments.updateAssignment">> = {}) {
  const assignment = await buildAssignment(built);
  const { assignmentId } = assignment;
  await send("assignments.updateAssignment", { assignmentId, version: 1, ...settings });
  const criteria = [criterionOf("Style", 3)];
  let rubric = await send("assignments.setRubric", { assignmentId, version: 0, criteria, testPoints: 7 });
  async function submit(prints: string) {
    const receipt = await buildSubmission(built, assignment, {
      fileName: "main.py",
      text: `<<<${prints}>>>`,
    });
    await settle();
    return receipt;
  }
  const { submissionId } = await submit("typo");
  const open = () => send("assignments.getSubmission", { submissionId });
  const scores = () => send("autograders.listTestScores", { assignmentId });
  let testsVersion = 0;
  return {
    ...{ assignment, assignmentId, submissionId, submit, open, scores },
    grade: async () => (await open()).work.grade,
    /** With the best level of each criterion. */
    async give(
      given: Given = {},
      as: Persona = "instructor",
      name: `assignments.${"gradeSubmission" | "agreeGrade"}` = "assignments.gradeSubmission",
    ) {
      const levels = rubric.criteria.map(({ criterionId, levels: [best] }) => ({
        criterionId,
        levelId: best?.levelId ?? "",
      }));
      const { version } = (await open()).work;
      return (await send(name, { submissionId, version, levels, ...given }, as)).grade;
    },
    /** Sets one test, runs it, and applies the scores. */
    async expect(expected: string, { applies = true, points = 7 } = {}) {
      const program = { language: "python" as const, tests: [{ name: "All", expected, points }] };
      await send("autograders.setTests", { assignmentId, version: testsVersion++, program });
      await send("autograders.rerunTests", { assignmentId });
      await settle();
      for (const { newGrade } of (await scores()).scores)
        if (applies && newGrade !== null)
          await send("autograders.applyTestScores", { assignmentId, changes: [{ submissionId, newGrade }] });
    },
    criteria: rubric.criteria,
    async changeRubric(criteria: InputOf<"assignments.setRubric">["criteria"], testPoints: number) {
      rubric = await send("assignments.setRubric", {
        assignmentId,
        version: rubric.version,
        criteria,
        testPoints,
        takesPoints: true,
      });
      await send("assignments.applyRubric", { assignmentId, version: rubric.version });
      await settle();
    },
  };
}

/** The same for a group of the student and their classmate. */
async function groupWork(settings: Parameters<typeof rubricFirst>[0] = {}) {
  const work = await rubricFirst({ groupSetId, ...settings });
  const memberPoints = async () =>
    (await work.open()).memberPoints.map(({ points }) => points ?? -1).sort((one, other) => one - other);
  return { ...work, memberPoints };
}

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
  // A script for 0.4 doesn't know the field.
  assert.equal((await work.give({ feedback: "Typo" }))?.points, 3);
  assert.partialDeepStrictEqual(await work.give({ countsTestScore: true }), {
    points: 10,
    testsByHand: null,
  });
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

test("the list of scores names the member whose grade would change", async () => {
  const { student, classmate } = built.people;
  const work = await groupWork();
  await work.expect("right");
  await work.give({ adjustments: [{ studentId: student.id, points: 0 }] });
  await work.expect("typo", { applies: false });
  assert.partialDeepStrictEqual((await work.scores()).scores, [{ studentId: classmate.id, newGrade: 10 }]);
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
